/* The audit of blind questions. A holder hands over the points that it answered. The asker's supervisor has each point computed
   again from the value and the blinding factor that lie with a case. A point is bound to its value: nobody can find a blinding
   factor that gives the same point for another one. So a question that passes was about those values and nothing else. */
#include "node/apps/hits/engine/answering.h"
#include "node/apps/hits/engine/asking.h"
#include "node/apps/hits/engine/hit_ask.h"
#include "node/apps/hits/requests.h"
#include "node/engine/base/runtime/answer.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/exchange/reply.h"

#include <stdio.h>
#include <sys/param.h>

#define HEARD_A_REPLY   64
#define AUDITED_A_REPLY 4 /* most questions that are audited for one reply; each takes up to 8 ms */

/* --- at the holder --- */

struct heard_page {
    const uint8_t *agency_id;
    const char *after;
    struct document_rows rows;
};

static bool heard_put(void *context, const struct stored_row *row) {
    struct heard_page *page = context;
    struct hit_heard heard;
    if (strcmp(row->key.text, page->after) == 0 || !hit_heard_read(&heard, row->value)) return true;
    if (memcmp(heard.from.agency_id, page->agency_id, AGENCY_ID_BYTES) != 0) return true;
    document_row(&page->rows, KEY_TIME("heard", heard.heard_ms), KEY_HEX("id", heard.id, HIT_ID_BYTES),
                 KEY("kind", comparison_kind_name(heard.kind)), KEY_HEX("node", heard.from.node_id, NODE_ID_BYTES),
                 KEY_HEX("points", heard.points.data, heard.points.size));
    return page->rows.count < HEARD_A_REPLY;
}

enum err hit_ask_heard(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_noted *ask = frame->record;
    uint8_t agency_id[AGENCY_ID_BYTES], id[HIT_ID_BYTES];
    if (!engine_agency_of_name(engine, ask->name, agency_id) && !hex_decode(agency_id, sizeof agency_id, ask->name))
        return server_refuse_as(client, ERR_NOT_FOUND, "hit.audit-agency");
    const struct row_range questions = ROW_RANGE(ROW_HIT_HEARD, get_be64(agency_id));
    const struct row_key after =
        hex_decode(id, sizeof id, ask->note) ? ROW_KEY(ROW_HIT_HEARD, get_be64(agency_id), id) : questions.prefix;
    struct heard_page page = {agency_id, after.text, {{0}, 0}};
    engine_settle(engine);
    enum err err = rows_each_from(engine->store, questions, after, heard_put, &page);
    if (err == OK) err = reply(client, frame, KEY("questions", &page.rows));
    buf_free(&page.rows.values);
    return err;
}

/* --- at the asker --- */

struct audit_row {
    const uint8_t *id;
    const char *result, *kind, *use;
    char why[160];
    uint64_t asked_ms;
    struct bytes by, case_name;
    struct buf partners, values;
    size_t points, padding, typed, erased;
};

static void row_put(struct document_rows *rows, struct audit_row *row) {
    document_row(rows, KEY_TIME("asked", row->asked_ms), KEY("by", row->by), KEY("case", row->case_name),
                 KEY("erased", row->erased), KEY_HEX("id", row->id, HIT_ID_BYTES), KEY("kind", row->kind ? row->kind : ""),
                 KEY("padding", row->padding), KEY("points", row->points), KEY("result", row->result),
                 KEY("to", bytes_of_buf(&row->partners)), KEY("typed", row->typed), KEY("use", row->use ? row->use : ""),
                 KEY("values", bytes_of_buf(&row->values)), KEY("why", row->why));
    rows->values.failed |= row->partners.failed || row->values.failed;
    buf_free(&row->partners);
    buf_free(&row->values);
}

static void row_describe(struct audit_row *row, const struct engine *engine, const struct hit_asked *asked,
                         const struct hit_points *points) {
    row->kind = comparison_kind_name(asked->kind);
    row->use = hit_use_name(asked->use);
    row->asked_ms = asked->asked_ms;
    row->by = asked->by;
    row->points = points->count;
    row->padding = points->count - points->real;
    for (size_t at = 0; at < asked->partners.size; at += AGENCY_ID_BYTES)
        buf_put_format(&row->partners, "%s%s", at ? ", " : "", AGENCY(engine, asked->partners.data + at));
    for (size_t i = 0; i < points->real; i++) {
        row->erased += points->points[i].erased;
        if (!hit_point_leads(points, i)) continue;
        row->typed += points->points[i].record.size == 0;
        if (row->values.size > 0) buf_put_text(&row->values, "; ");
        buf_put(&row->values, points->points[i].text);
    }
}

/* Checks that the values stored for a hit/no-hit question yield the blinded points that were sent. `received` is the answering
   partner's copy of those points; if it is empty, only the question's stored digest is compared. */
static bool points_agree(const struct hit_asked *asked, const struct hit_points *points, struct bytes received) {
    uint8_t made[HIT_POINTS_MAX * VOPRF_POINT_BYTES] = {0}, blind[VOPRF_SCALAR_BYTES], digest[HASH_BYTES];
    const size_t size = points->count * VOPRF_POINT_BYTES;
    bool whole = true;
    if (received.size > 0 && received.size != size) return false;
    if (received.size > 0) memcpy(made, received.data, size);
    for (size_t i = 0; i < points->count; i++) {
        whole = whole && !points->points[i].erased;
        if (!points->points[i].erased && hit_point_make(made + i * VOPRF_POINT_BYTES, blind, points, asked, i) != OK) return false;
    }
    if (received.size > 0 && memcmp(made, received.data, size) != 0) return false;
    hit_points_digest(digest, bytes_of(made, size));
    return (!whole && received.size == 0) || memcmp(digest, asked->digest, HASH_BYTES) == 0;
}

static void question_audit(const struct engine *engine, struct document_rows *rows, const struct case_row *note,
                           struct bytes received) {
    struct audit_row row = {
        .id = note->key, .result = "wrong", .why = "its points are not those of the values that lie with the case"};
    struct hit_points points;
    struct hit_asked asked;
    struct case_file file;
    if (case_of_id(engine, note->case_id, &file) && hit_asked_read(&asked, note->body)) {
        row.case_name = file.name;
        hit_points_read(&points, engine, note->case_id, &asked);
        row_describe(&row, engine, &asked, &points);
        if (points_agree(&asked, &points, received)) {
            row.result = row.erased ? "erased" : "accounted";
            snprintf(row.why, sizeof row.why, "%s",
                     row.erased ? "values were erased since, and their points cannot be checked" : "");
        }
    }
    row_put(rows, &row);
}

enum err hit_ask_audit(struct engine *engine, struct client *client, const struct frame *frame) {
    uint64_t after = ((const struct ask_verb_number *)frame->record)->number;
    struct document_rows rows = {0};
    struct case_row note;
    while (rows.count < AUDITED_A_REPLY && case_row_next(engine, NULL, NOTE_QUESTION, &after, &note))
        question_audit(engine, &rows, &note, bytes_of(NULL, 0));
    enum err err = reply(client, frame, KEY("next", after), KEY("questions", &rows));
    buf_free(&rows.values);
    return err;
}

/* Judges a question that lies with no case by what the node that asked has kept of it. */
static void trace_audit(struct engine *engine, struct document_rows *rows, const struct ask_hit_check *ask) {
    struct audit_row row = {
        .id = ask->id, .result = "unknown", .why = "no case has this question", .points = ask->points.size / VOPRF_POINT_BYTES};
    char hex[2 * MAX(CASE_ID_BYTES, NODE_ID_BYTES) + 1];
    uint8_t digest[HASH_BYTES];
    struct hit_trace trace;
    SCOPED struct buf value = {0};
    hit_points_digest(digest, ask->points);
    const enum err err = rows_get(engine->store, ROW_KEY(ROW_HIT_ASKED, ask->id), &value, NULL);
    if (err != OK) {
        snprintf(row.why, sizeof row.why, "this node's record of the question cannot be read: %s", err_text(err));
    } else if (hit_trace_read(&trace, bytes_of_buf(&value))) {
        const bool same = memcmp(digest, trace.digest, HASH_BYTES) == 0;
        hex_encode(hex, bytes_of(trace.case_id, CASE_ID_BYTES));
        row.result = same ? "erased" : "wrong";
        row.erased = same ? row.points : 0;
        row.asked_ms = trace.asked_ms;
        row.by = trace.by;
        snprintf(row.why, sizeof row.why, "%s the case %s, which was erased",
                 same ? "it belonged to" : "other points were asked for", hex);
    } else if (memcmp(ask->node_id, engine->node_id, NODE_ID_BYTES) != 0) {
        hex_encode(hex, bytes_of(ask->node_id, NODE_ID_BYTES));
        snprintf(row.why, sizeof row.why, "no case has this question; node %s asked it, and knows whether its case was erased",
                 hex);
    }
    row_put(rows, &row);
}

enum err hit_ask_check(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_hit_check *ask = frame->record;
    struct document_rows rows = {0};
    struct case_file file;
    struct case_row note;
    bool found = false;
    if (!voprf_points_valid(ask->points)) return server_refuse_as(client, ERR_DENIED, "hit.audit-points");
    for (size_t at = 0; !found && case_next(engine, &at, &file);)
        found = case_row_find(engine, file.id, NOTE_QUESTION, ask->id, &note);
    if (found)
        question_audit(engine, &rows, &note, ask->points);
    else
        trace_audit(engine, &rows, ask);
    enum err err = reply(client, frame, KEY("questions", &rows));
    buf_free(&rows.values);
    return err;
}
