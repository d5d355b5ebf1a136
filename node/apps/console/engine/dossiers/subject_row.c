#include "node/apps/console/engine/dossiers/subject_row.h"

#include "node/apps/console/requests.h"
#include "node/base/moment.h"
#include "node/engine/sharing/exchange/whole.h"
#include "node/engine/sharing/ingest/concerns.h"
#include "node/engine/base/runtime/commonplace.h"
#include "node/engine/base/runtime/answer.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/stix/restated.h"
#include "node/formats/values/observable.h"
#include "node/formats/values/stixid.h"
#include "node/formats/misp/misp_archive.h"

#include <stdio.h>
#include <string.h>

#define COUNTED_MAX 5000 /* most parts of one report or event that are read, and as many relationships */

void subject_rows_begin(struct subject_rows *rows) {
    concerns_marks(rows->reading->engine, &rows->concerns, &rows->reading->client->principal);
}

void subject_rows_free(struct subject_rows *rows) {
    buf_free(&rows->rows.values);
    buf_free(&rows->attributes);
    buf_free(&rows->concerns);
    buf_free(&rows->scratch);
    buf_free(&rows->tagged);
    hashtable_free(&rows->counted);
}

uint64_t subject_date_ms(const struct subject *subject, const struct jsontree *tree, const struct object_view *view) {
    const struct bytes day = subject->event ? jsontree_string(tree, subject->event, "date") : bytes_of(NULL, 0);
    char moment[MOMENT_TEXT_BYTES] = "";
    uint64_t ms;
    if (day.size == strlen("2026-01-31")) snprintf(moment, sizeof moment, "%.10sT00:00:00Z", (const char *)day.data);
    if (moment_parse(&ms, subject->event ? bytes_of_text(moment) : jsontree_string(tree, subject->root, "published"))) return ms;
    return view->item.modified_ms != 0 ? view->item.modified_ms : view->head.arrived_ms;
}

/* --- counting --- */

enum among { AMONG_INDICATORS, AMONG_TECHNIQUES, AMONG_IDS };

/* True the first time that the row has this key there. */
static bool is_new(struct subject_rows *rows, struct bytes key, enum among among) {
    const enum err err = hashtable_note(&rows->counted, hashtable_hash(key) ^ among);
    if (err == ERR_MEMORY) rows->reading->err = err;
    return err == OK;
}

static void technique_count(struct subject_rows *rows, struct subject_row *row, struct bytes name, struct bytes code) {
    char room[SUBJECT_TERM_BYTES];
    row->techniques += is_new(rows, subject_name_term(room, code.size > 0 ? code : name), AMONG_TECHNIQUES);
}

static void tags_count(struct subject_rows *rows, struct subject_row *row) {
    const struct reading *reading = rows->reading;
    const uint32_t list = jsontree_member(&reading->tree, reading->subject.root, bytes_of_text("labels"));
    struct bytes name, code;
    for (uint32_t at = list ? jsontree_at(&reading->tree, list)->child : 0; at; at = jsontree_at(&reading->tree, at)->next)
        if (subject_of_tag(jsontree_at(&reading->tree, at)->text, &name, &code) == SUBJECT_TECHNIQUE)
            technique_count(rows, row, name, code);
}

static void concern_count(struct subject_rows *rows, struct subject_row *row, struct bytes id) {
    row->concerns += concerns_marked(&rows->concerns, store_id_mark(rows->reading->engine->store, id));
}

/* Counts the object that was read last. */
static void part_count(struct subject_rows *rows, struct subject_row *row) {
    struct reading *reading = rows->reading;
    const struct item *item = &reading->view.item;
    if (subject_class_of(item->type) == SUBJECT_TECHNIQUE && reading_parse(reading))
        technique_count(rows, row, reading->subject.title, reading->subject.code);
    if (!subject_is_indicator(item)) return;
    buf_clear(&rows->scratch);
    if (item->observable_count == 1) observable_text(&rows->scratch, item->observables[0]);
    row->indicators += is_new(rows, rows->scratch.size > 0 ? bytes_of_buf(&rows->scratch) : item->id, AMONG_INDICATORS);
}

static void attributes_count(struct subject_rows *rows, struct subject_row *row) {
    struct reading *reading = rows->reading;
    const struct object_view *view = &reading->view;
    struct found found = {0};
    if (found_add(&found, reading->engine, reading_text(bytes_of_text(row->id))) == ERR_MEMORY) reading->err = ERR_MEMORY;
    row->cut = found.count > COUNTED_MAX;
    for (size_t at = found.count; at-- > 0;) {
        const uint64_t cursor = found.cursors[at];
        const bool read = found.count - at <= COUNTED_MAX;
        rows->read += read;
        if (read && !reading_at(reading, cursor)) continue;
        const bool own = !read || memcmp(view->author, row->author, AGENCY_ID_BYTES) == 0;
        if (own) buf_put_raw(&rows->attributes, &cursor, sizeof cursor);
        if (!read) continue;
        part_count(rows, row);
        if (own) concern_count(rows, row, view->item.id);
        if (own && !bytes_equal_text(view->item.type, MISP_REST_TYPE) &&
            (view->item.tlp > row->tlp || (view->item.tlp == row->tlp && cursor > row->cursor))) {
            row->tlp = view->item.tlp;
            row->cursor = cursor;
        }
        /* Most attributes have just the event's tags, and need not be parsed. */
        if (restated_same_tags(view->item.text, bytes_of_buf(&rows->tagged)) || !reading_parse(reading)) continue;
        tags_count(rows, row);
        buf_clear(&rows->tagged);
        buf_put(&rows->tagged, view->item.text);
    }
    found_free(&found);
}

struct counting {
    struct subject_rows *rows;
    struct subject_row *row;
    struct found found;
    struct buf cursors; /* of the objects to read */
    size_t parts, relationships;
};

static void part_want(void *context, struct bytes id, bool content) {
    struct counting *counting = context;
    struct reading *reading = counting->rows->reading;
    const struct bytes type = stixid_type(id);
    size_t *asked = bytes_equal_text(type, "relationship") ? &counting->relationships : &counting->parts;
    if (content || type.size == 0 || !is_new(counting->rows, id, AMONG_IDS)) return;
    if (++*asked > COUNTED_MAX) {
        counting->row->cut = true;
        return;
    }
    counting->found.count = 0;
    if (found_add(&counting->found, reading->engine, found_id(id)) == ERR_MEMORY) reading->err = ERR_MEMORY;
    buf_put_raw(&counting->cursors, counting->found.cursors, counting->found.count * sizeof *counting->found.cursors);
}

/* As in the dossier, a listed relationship or observation brings in the objects that it names. */
static void parts_count(struct subject_rows *rows, struct subject_row *row) {
    struct reading *reading = rows->reading;
    const uint32_t list = jsontree_member(&reading->tree, reading->subject.root, bytes_of_text("object_refs"));
    struct counting counting = {.rows = rows, .row = row};
    for (uint32_t at = list ? jsontree_at(&reading->tree, list)->child : 0; at; at = jsontree_at(&reading->tree, at)->next) {
        const struct bytes id = jsontree_at(&reading->tree, at)->text, type = stixid_type(id);
        concern_count(rows, row, id);
        if (rows->roughly) {
            row->indicators += bytes_equal_text(type, "indicator");
            row->techniques += bytes_equal_text(type, "attack-pattern");
        } else {
            part_want(&counting, id, false);
        }
    }
    for (size_t at = 0; at < counting.cursors.size; at += sizeof(uint64_t), rows->read++) {
        if (!reading_at(reading, *(const uint64_t *)(const void *)(counting.cursors.data + at))) continue;
        part_count(rows, row);
        if (whole_leads(&reading->view.item, false, part_want, &counting) != OK) reading->err = ERR_MEMORY;
    }
    if (counting.cursors.failed) reading->err = ERR_MEMORY;
    buf_free(&counting.cursors);
    found_free(&counting.found);
}

/* --- the row --- */

void subject_row_read(struct subject_rows *rows, struct subject_row *out) {
    struct reading *reading = rows->reading;
    const struct subject *subject = &reading->subject;
    const struct object_view *view = &reading->view;
    *out = (struct subject_row){.class = subject->class,
                                .tlp = view->item.tlp,
                                .cursor = view->cursor,
                                .arrived_ms = view->head.arrived_ms,
                                .date_ms = subject_date_ms(subject, &reading->tree, view),
                                .revoked = !subject->event && view->item.revoked};
    memcpy(out->author, view->author, AGENCY_ID_BYTES);
    excerpt(out->id, ITEM_ID_BYTES_MAX, subject->id);
    excerpt(out->type, ITEM_TYPE_BYTES_MAX, subject->type);
    excerpt(out->title, READING_TITLE_BYTES, subject->title);
    excerpt(out->code, 32, subject->code);
    buf_clear(&rows->attributes);
    buf_clear(&rows->tagged);
    hashtable_clear(&rows->counted);
    if (subject->class != SUBJECT_REPORT) return;
    tags_count(rows, out);
    if (subject->event || bytes_equal_text(subject->type, MISP_HEAD_TYPE))
        attributes_count(rows, out);
    else
        parts_count(rows, out);
    if (rows->attributes.failed || rows->scratch.failed) reading->err = ERR_MEMORY;
}

void subject_row_put(struct subject_rows *rows, const struct subject_row *row, bool exact) {
    const struct engine *engine = rows->reading->engine;
    document_row(&rows->rows, KEY("arrived_ms", row->arrived_ms), KEY("author", engine_agency_name(engine, row->author)),
                 KEY("class", subject_class_name(row->class)), KEY("code", row->code), KEY("concerns", row->concerns),
                 KEY("cut", row->cut), KEY("date_ms", row->date_ms), KEY("exact", exact), KEY("id", row->id),
                 KEY("indicators", row->indicators), KEY("own", agency_is_own(engine, row->author)), KEY("revoked", row->revoked),
                 KEY("techniques", row->techniques), KEY("title", row->title), KEY("tlp", tlp_name(row->tlp)),
                 KEY("type", row->type));
}
