/* The disclosure ledger for the console: its rows from the newest on, and an export in parts. */
#define _GNU_SOURCE /* for memmem */
#include "node/apps/console/requests.h"
#include "node/base/dir.h"
#include "node/base/fields.h"
#include "node/control/requests_records.h"
#include "node/control/requests_users.h"
#include "node/control/requests_login.h"
#include "node/engine/base/ledger/ledger.h"
#include "node/engine/base/ledger/ledger_details.h"
#include "node/engine/base/ledger/ledger_export.h"
#include "node/engine/base/ledger/subject_rules.h"
#include "node/apps/console/engine/office/ledger_object.h"
#include "node/engine/base/policy/secrecy_of.h"
#include "node/engine/base/runtime/answer.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/exchange/reply.h"
#include "node/identity/trust_files.h"
#include "node/engine/holdings/objects/object.h"
#include "node/engine/base/runtime/records.h"
#include "node/formats/json/document_open.h"
#include "node/formats/stix/references.h"
#include "node/formats/stix/title.h"

#include <stdlib.h>
#include <string.h>

#define BATCH_ROWS  256 /* rows that are read from the store at a time */
#define BATCHES_MAX 32  /* most batches of ledger rows that one request reads */
#define ROWS_MAX    100
#define TERMS_CHEAP 16           /* with more terms to look for, one request reads fewer batches */
#define PART_BYTES  (512 * 1024) /* a part of an export ends with the row that passes this size */

/* --- the names of cases --- */

/* An earlier release wrote the same word first in each act on a case, and no label. */
static bool earlier_act_on_case(struct bytes details) {
    struct bytes act = ledger_details_str(details, "act"), about = ledger_details_str(details, "about");
    return bytes_equal_text(fields_split(&act, ' '), "case") || bytes_equal_text(fields_split(&about, ' '), "case");
}

/* Does the row name a case that the principal may not know of? */
static bool case_hidden(const struct engine *engine, const struct principal *principal, uint64_t number,
                        const struct disclosure_record *record) {
    if (record->details_state != DISCLOSURE_GOOD) return false;
    const struct bytes details = bytes_of_buf(&record->details), label = ledger_details_str(details, LEDGER_CASE_LABEL);
    struct secrecy secrecy = {.closed = SECRECY_OWN_RECORD};
    struct pack_reader cases;
    if (label.size > 0 && !tlp_parse(&secrecy.tlp, label)) secrecy.tlp = TLP_RED;
    if (ledger_details_find(details, "cases", &cases)) secrecy.tlp = ledger_details_label(details);
    if (number <= ledger_of(engine)->unlabelled && earlier_act_on_case(details)) secrecy.tlp = TLP_AMBER;
    return secrecy.tlp != TLP_NONE && !secrecy_shown(engine, principal, &secrecy);
}

/* --- rows --- */

struct reading {
    struct engine *engine;
    const struct ask_rows *ask;
    /* the id of the partner by which the rows are filtered; zeros: no agency is pinned under the given name */
    uint8_t partner[AGENCY_ID_BYTES];
    uint64_t from;
    const struct principal *asker;
    struct subject_meanings meanings; /* of the value by which the rows are filtered */
    struct ledger_objects of_value, of_id;
    struct buf shortened;        /* the details of a disclosure, without its cases */
    struct buf rows[BATCH_ROWS]; /* the batch's rows in order; those that do not match the filter are empty */
};

static const char *agency_named(void *context, const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    const struct engine *engine = context;
    return engine_agency(engine, agency_id) ? engine_agency_name(engine, agency_id) : NULL;
}

/* Is the partner the row's sender, among its recipients, or a word in what an act was about? */
static bool concerns_partner(const struct reading *reading, struct bytes details) {
    const struct bytes id = bytes_of(reading->partner, AGENCY_ID_BYTES);
    if (ledger_details_to(details, id) || bytes_equal(ledger_details_bin(details, "from"), id)) return true;
    for (struct bytes about = ledger_details_str(details, "about"); about.size > 0;)
        for (struct bytes word = fields_split(&about, ' '); word.size > 0;)
            if (bytes_equal(fields_split(&word, ','), reading->ask->partner)) return true;
    return false;
}

/* What a row is about. A row keeps no content, so this is looked up, and only what the asker may see. */
struct thing {
    char id[ITEM_ID_BYTES_MAX + 1], type[ITEM_TYPE_BYTES_MAX + 1];
    struct title title;
};

/* Reads the object of the row's block that was asked for, or else its first item, or the first object that an act names. */
static bool thing_find(const struct reading *reading, struct object_view *out, const struct disclosure_row *row,
                       struct bytes details) {
    struct engine *engine = reading->engine;
    const uint64_t sought =
        ledger_objects_carried(reading->ask->object.size > 0 ? &reading->of_id : &reading->of_value, engine, row, details);
    uint8_t node_id[NODE_ID_BYTES];
    uint64_t seq, first;
    uint32_t count;
    if (sought != 0) return !(sought & CASE_CURSOR) && object_view_at(engine, out, sought) == OK;
    if (subject_row_block(row, details, node_id, &seq))
        return store_block(engine->store, node_id, seq, &first, &count) && object_view_at(engine, out, first) == OK;
    for (struct bytes about = ledger_details_str(details, "about"); about.size > 0;) {
        const struct bytes word = fields_split(&about, ' ');
        if (references_is_id(word)) return object_view_newest(engine, out, word, NULL) == OK;
    }
    return false;
}

/* A message between nodes is named by its type alone: reading a request may need a reason. */
static void thing_read(const struct reading *reading, struct thing *out, const struct disclosure_row *row, struct bytes details) {
    struct object_view view;
    if (details.size == 0 || !thing_find(reading, &view, row, details)) return;
    const struct secrecy secrecy = object_secrecy(reading->engine, &view);
    if (!secrecy_shown(reading->engine, reading->asker, &secrecy)) return;
    memcpy(out->type, view.item.type.data, view.item.type.size);
    if (statement_is(view.item.type)) return;
    memcpy(out->id, view.item.id.data, view.item.id.size);
    (void)title_of(&out->title, &view.item);
}

/* Does the row pass the filters by value and by object? */
static bool is_sought(const struct reading *reading, const struct disclosure_row *row, struct bytes details,
                      const uint8_t salt[static DISCLOSURE_SALT_BYTES]) {
    if (reading->ask->object.size > 0 && !ledger_objects_concerned(&reading->of_id, reading->engine, row, details, salt))
        return false;
    return reading->ask->value.size == 0 || subject_in_row(&reading->meanings, details, salt) == SUBJECT_EXACT ||
           ledger_objects_concerned(&reading->of_value, reading->engine, row, details, salt);
}

static bool row_take(void *context, uint64_t number, const struct disclosure_record *record) {
    struct reading *reading = context;
    const struct ask_rows *ask = reading->ask;
    struct buf *out = &reading->rows[number - reading->from];
    struct disclosure_row row;
    if (record->row_state != DISCLOSURE_GOOD || disclosure_row_read(&row, bytes_of(record->row, sizeof record->row)) != OK)
        return true;
    if (row.time_ms < ask->since_ms || (ask->until_ms != 0 && row.time_ms >= ask->until_ms)) return true;
    if (ask->kind.size > 0 && !bytes_equal_text(ask->kind, disclosure_kind_name(row.kind))) return true;
    struct bytes details = record->details_state == DISCLOSURE_GOOD ? bytes_of_buf(&record->details) : bytes_of(NULL, 0);
    const bool hidden = case_hidden(reading->engine, reading->asker, number, record);
    if (ask->value.size + ask->object.size > 0 && (hidden || details.size == 0 || !is_sought(reading, &row, details, record->salt)))
        return true;
    if (hidden) {
        buf_clear(&reading->shortened);
        if (row.kind == DISCLOSURE_OUT) ledger_details_without(&reading->shortened, details, "cases");
        details = reading->shortened.failed ? bytes_of(NULL, 0) : bytes_of_buf(&reading->shortened);
    }
    const struct bytes by = details.size > 0 ? ledger_details_str(details, "by") : bytes_of(NULL, 0);
    if (ask->by.size > 0 && (by.size == 0 || !memmem(by.data, by.size, ask->by.data, ask->by.size))) return true;
    if (ask->partner.size > 0 && (details.size == 0 || !concerns_partner(reading, details))) return true;
    struct document_rows fields = {0};
    struct thing thing = {0};
    thing_read(reading, &thing, &row, details);
    SCOPED struct buf text = {0};
    if (details.size > 0) ledger_details_line(&text, details, agency_named, reading->engine);
    if (details.size > 0) fields.count = ledger_details_fields(&fields.values, details, agency_named, reading->engine);
    const size_t map = document_open(out);
    document_keys(out, KEY("by", by), KEY("fields", &fields), KEY_IF(hidden, KEY("hidden", hidden)),
                  KEY("kind", disclosure_kind_name(row.kind)), KEY("number", number), KEY("object", thing.id),
                  KEY("outcome", details.size > 0 ? ledger_details_outcome(details) : ""),
                  KEY("text", pack_utf8_valid(bytes_of_buf(&text)) ? bytes_of_buf(&text) : bytes_of(NULL, 0)),
                  KEY("time_ms", row.time_ms), KEY("title", thing.title.text), KEY("type", thing.type));
    if (row.kind == DISCLOSURE_ACT && details.size > 0) ledger_details_facts(out, details);
    document_close(out, map);
    buf_free(&fields.values);
    return true;
}

/* Adds the matching rows of the batch below row *before to `rows`, and moves *before past them. */
static enum err batch_read(struct reading *reading, uint64_t *before, struct document_rows *rows) {
    reading->from = *before > BATCH_ROWS ? *before - BATCH_ROWS : 1;
    enum err err = store_disclosures(reading->engine->store, reading->from, *before - 1, row_take, reading);
    for (; *before > reading->from && rows->count < ROWS_MAX; --*before) {
        const struct buf *row = &reading->rows[*before - 1 - reading->from];
        rows->count += row->size > 0;
        rows->values.failed |= row->failed;
        buf_put(&rows->values, bytes_of_buf(row));
    }
    for (size_t i = 0; i < BATCH_ROWS; i++) buf_free(&reading->rows[i]);
    return err;
}

/* The filter by value tells what an export's hashes do, so it takes the same right. It is recorded like any search. */
static enum err value_take(struct reading *reading, struct client *client) {
    const struct subject_meanings *meanings = &reading->meanings;
    if (reading->ask->value.size == 0) return OK;
    if ((client->principal.rights & RIGHT_EVIDENCE) == 0) return server_refuse_as(client, ERR_DENIED, "ledger.search-right");
    if (!subject_meanings_guess(&reading->meanings, reading->ask->value))
        return server_refuse_as(client, ERR_RANGE, "ledger.value-long");
    ledger_access(reading->engine, client, "ledger");
    for (size_t i = 0; i < meanings->count; i++)
        ledger_access_asked(reading->engine, client, (uint8_t)meanings->list[i].kind, meanings->list[i].value);
    return OK;
}

static enum err objects_take(struct reading *reading, struct client *client) {
    const struct bytes id = reading->ask->object;
    enum err err = id.size > 0 && id.size <= ITEM_ID_BYTES_MAX
                       ? ledger_objects_add(&reading->of_id, reading->engine, reading->asker, (struct observable){.value = id})
                       : OK;
    for (size_t i = 0; err == OK && i < reading->meanings.count; i++)
        err = ledger_objects_add(&reading->of_value, reading->engine, reading->asker, reading->meanings.list[i]);
    if (err == ERR_LIMIT) return server_refuse_as(client, err, "ledger.too-many-objects");
    return err == OK && id.size > 0 && reading->of_id.cursors.size == 0
               ? server_refuse_as(client, ERR_NOT_FOUND, "ledger.unknown-object")
               : err;
}

enum err ledger_pages_ask_rows(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_rows *ask = frame->record;
    struct reading *reading = calloc(1, sizeof *reading);
    struct document_rows rows = {0};
    uint8_t hash[HASH_BYTES];
    uint64_t before = ask->before, last = store_disclosure_last(engine->store, hash);
    if (!reading) return ERR_MEMORY;
    if (before == 0 || before > last + 1) before = last + 1;
    reading->engine = engine;
    reading->ask = ask;
    reading->asker = &client->principal;
    if (!engine_agency_of_name(engine, ask->partner, reading->partner)) memset(reading->partner, 0, sizeof reading->partner);
    enum err refusal = value_take(reading, client);
    if (refusal == OK) refusal = objects_take(reading, client);
    const size_t terms = ledger_objects_terms(&reading->of_id) + ledger_objects_terms(&reading->of_value);
    enum err err = refusal;
    for (size_t i = 0; err == OK && i * (1 + terms / TERMS_CHEAP) < BATCHES_MAX && before > 1 && rows.count < ROWS_MAX; i++)
        err = batch_read(reading, &before, &rows);
    if (ask->value.size == 0) ledger_access(engine, client, "ledger");
    ledger_client_of(client)->look.shown += rows.count;
    if (err == OK)
        (void)reply(client, frame, KEY("before", before > 1 ? before : 0), KEY("case", reading->of_id.case_name),
                    KEY("rows", &rows));
    buf_free(&rows.values);
    buf_free(&reading->shortened);
    arena_free(&reading->meanings.arena);
    ledger_objects_free(&reading->of_value);
    ledger_objects_free(&reading->of_id);
    free(reading);
    return err == refusal ? err : server_refuse_as(client, err, "ledger.unreadable", WITH(why, err_text(err)));
}

/* --- an export --- */

struct exporting {
    struct ledger_export export;
    struct disclosure_head head; /* the signed head of the ledger, with which the export ends */
    uint64_t next;
    const struct engine *engine;
    const struct principal *asker;
    struct buf text;
};

static bool head_take(void *context, const struct disclosure_head *head) {
    *(struct disclosure_head *)context = *head;
    return false;
}

static bool line_take(void *context, uint64_t number, const struct disclosure_record *record) {
    struct exporting *exporting = context;
    ledger_export_row(&exporting->text, &exporting->export, number, record,
                      case_hidden(exporting->engine, exporting->asker, number, record));
    exporting->next = number + 1;
    return exporting->text.size < PART_BYTES;
}

static enum err first_line(struct engine *engine, struct exporting *exporting) {
    char path[DIR_PATH_MAX];
    struct card_file own = {0};
    enum err err = dir_path(path, engine->settings.dir, DIR_CARD);
    if (err == OK) err = card_file_read(&own, path);
    if (err == OK) ledger_export_begin(&exporting->text, &exporting->export, &own.card, engine_wall_ms(engine));
    card_file_free(&own);
    return err;
}

enum err ledger_pages_ask_part(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_ledger_part *ask = frame->record;
    struct exporting exporting = {.export = {ask->since_ms, ask->until_ms ? ask->until_ms : UINT64_MAX, .rows = ask->rows},
                                  .next = ask->next ? ask->next : 1,
                                  .engine = engine,
                                  .asker = &client->principal};
    enum err err = store_disclosure_heads(engine->store, ask->end, head_take, &exporting.head);
    if (err == OK && (ask->end == 0 || exporting.head.number != ask->end || exporting.next > ask->end))
        return server_refuse_as(client, ERR_NOT_FOUND, "ledger.export-unsigned");
    const uint64_t until =
        ask->end - exporting.next >= BATCH_ROWS * BATCHES_MAX ? exporting.next + BATCH_ROWS * BATCHES_MAX : ask->end;
    if (err == OK && ask->next == 0) err = first_line(engine, &exporting);
    if (err == OK) err = store_disclosures(engine->store, exporting.next, until, line_take, &exporting);
    if (exporting.text.size < PART_BYTES) exporting.next = until + 1;
    if (exporting.next > ask->end) ledger_export_end(&exporting.text, &exporting.head);
    if (err == OK) err = buf_result(&exporting.text);
    ledger_access(engine, client, "ledger export");
    ledger_client_of(client)->look.shown += exporting.export.told;
    if (err == OK)
        (void)reply(client, frame, KEY("next", exporting.next > ask->end ? 0 : exporting.next), KEY("rows", exporting.export.rows),
                    KEY("text", bytes_of_buf(&exporting.text)));
    buf_free(&exporting.text);
    return err == OK ? OK : server_refuse_as(client, err, "ledger.unreadable", WITH(why, err_text(err)));
}
