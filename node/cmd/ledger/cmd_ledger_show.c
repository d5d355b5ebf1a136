/* comity ledger show: prints the ledger's rows, and with --objects the objects of own blocks that are still stored. */
#include "node/cmd/ledger/cmd_ledger.h"
#include "node/formats/json/document_map.h"

#include "gossip/statements/share.h"
#include "node/base/log.h"
#include "node/cmd/agency/other_nodes.h"
#include "node/cmd/cli/object_texts.h"
#include "node/engine/base/ledger/ledger_details.h"
#include "node/engine/base/runtime/records.h"
#include "node/base/moment.h"
#include "node/formats/values/observable.h"
#include "node/control/requests_ledger.h"
#include "node/cmd/cli/terminal.h"
#include "node/cmd/cli/object_row.h"
#include "node/cmd/cli/print.h"
#include "node/formats/stix/title.h"

#include <inttypes.h>
#include <string.h>

#define LINE_VALUES_MAX 3 /* values shown for each object; --json has all */
#define LINE_TEXT_BYTES 1000

struct showing {
    const struct invocation *invocation;
    struct ledger_filter filter;
    struct ledger_source source;
    struct ledger_names names;
    uint8_t agency_id[AGENCY_ID_BYTES];
    struct bytes to; /* show only ledger rows about disclosures to this agency; empty: any recipient */
    struct buf out;
    uint64_t shown;
    bool with_objects;
    bool plain;         /* in a person's words */
    struct buf objects; /* the disclosed objects that the node has sent ahead of their ledger row, kept until that row arrives */
    uint64_t held, gone;
    struct disclosure_record record;
};

/* --- rows --- */

static void row_json(struct showing *showing, const struct disclosure_row *row, const struct disclosure_record *record) {
    struct json_out json = json_out_of(&showing->out);
    ledger_put_row(&json, row);
    json_out_keys(&json, KEY_HEX("commitment", row->commitment, HASH_BYTES));
    json_out_key(&json, "details");
    ledger_put_details(&json, record);
    if (showing->with_objects) {
        json_out_key(&json, "objects");
        json_out_array(&json);
        if (showing->held > 0) json_out_raw(&json, bytes_of_buf(&showing->objects));
        json_out_array_end(&json);
        json_out_keys(&json, KEY("gone", showing->gone));
    }
    json_out_object_end(&json);
    json_out_line(&json);
}

static void row_text(struct showing *showing, const struct disclosure_row *row, const struct disclosure_record *record) {
    (showing->plain ? ledger_row_words : ledger_row_line)(&showing->out, row, record, &showing->names);
    buf_put_text(&showing->out, "\n");
    buf_put(&showing->out, bytes_of_buf(&showing->objects));
    if (showing->gone > 0)
        buf_put_format(&showing->out, "  %" PRIu64 " no longer stored (recalled, expired or erased): only their count is known\n",
                       showing->gone);
}

static bool is_wanted(const struct showing *showing, const struct disclosure_row *row, const struct disclosure_record *record) {
    if (!ledger_filter_takes(&showing->filter, row)) return false;
    if (showing->to.size == 0) return true;
    if (row->kind != DISCLOSURE_OUT) return false;
    return record->details_state != DISCLOSURE_GOOD || ledger_details_to(bytes_of_buf(&record->details), showing->to);
}

static bool row_show(void *context, uint64_t number, const struct disclosure_record *record) {
    struct showing *showing = context;
    struct disclosure_row row;
    if (record->row_state != DISCLOSURE_GOOD || disclosure_row_read(&row, bytes_of(record->row, sizeof record->row)) != OK) {
        command_fail(showing->invocation, OUTCOME_REFUSED, "row %" PRIu64 " cannot be read: `comity ledger verify`", number);
        return true;
    }
    if (!is_wanted(showing, &row, record)) return true;
    showing->shown++;
    (showing->invocation->json ? row_json : row_text)(showing, &row, record);
    command_print_buf(&showing->out);
    return true;
}

/* --- objects --- */

/* An object that this node disclosed according to its ledger. If it is another agency's object that this node passed on, it is
   wrapped in a statement. */
struct left_object {
    const struct item *item;
    struct bytes name;
    uint64_t published_ms;
    bool passed_on;
};

static void object_json(struct showing *showing, const struct left_object *object) {
    const struct item *item = object->item;
    struct json_out json = {&showing->objects, showing->held > 0};
    SCOPED struct buf value = {0};
    json_out_object(&json);
    json_out_keys(&json, KEY("type", item->type), KEY("id", item->id), KEY("tlp", tlp_name(item->tlp)),
                  KEY_MOMENT("published", object->published_ms), KEY("passed_on", object->passed_on), KEY("name", object->name));
    json_out_key(&json, "values");
    json_out_array(&json);
    for (size_t i = 0; i < item->observable_count; i++) {
        if (observable_doubles(item, i)) continue;
        buf_clear(&value);
        observable_text(&value, item->observables[i]);
        json_out_string(&json, bytes_of_buf(&value));
    }
    json_out_array_end(&json);
    json_out_object_end(&json);
}

static void object_text(struct showing *showing, const struct left_object *object) {
    const struct item *item = object->item;
    struct buf *out = &showing->objects, value = {0};
    char moment[MOMENT_TEXT_BYTES], safe[4 * LINE_TEXT_BYTES];
    size_t values = 0;
    moment_text(moment, object->published_ms);
    log_escape(safe, sizeof safe, item->type);
    buf_put_format(out, "  %s\t", safe);
    log_escape(safe, sizeof safe, item->id);
    buf_put_format(out, "%s\t%s\t%s\t%s", safe, tlp_name(item->tlp), moment, object->passed_on ? "passed on: " : "");
    for (size_t i = 0; i < item->observable_count; i++) {
        if (observable_doubles(item, i) || values++ >= LINE_VALUES_MAX) continue;
        buf_clear(&value);
        observable_text(&value, item->observables[i]);
        log_escape(safe, sizeof safe, bytes_of_buf(&value));
        buf_put_format(out, "%s%s", values > 1 ? ", " : "", safe);
    }
    if (values > LINE_VALUES_MAX) buf_put_format(out, " and %zu more", values - LINE_VALUES_MAX);
    log_escape(safe, sizeof safe, object->name);
    buf_put_format(out, "%s\n", values == 0 ? safe : "");
    buf_free(&value);
}

static void object_words(struct showing *showing, const struct left_object *object) {
    struct buf *out = &showing->objects;
    buf_put_text(out, "      ");
    print_safe(out, object_row_id(object->item->id));
    buf_put_format(out, "  %s  %s", tlp_name(object->item->tlp), object->passed_on ? "passed on: " : "");
    print_safe(out, statement_is(object->item->type) ? object->item->type : bytes_of_text(TITLE_OF(object->item)));
    buf_put_u8(out, '\n');
}

static enum err object_take(struct showing *showing, struct bytes body) {
    struct item item, original;
    struct share_facts facts;
    static const char *const names[] = {"name"};
    struct object_texts texts = {.names = names, .count = 1};
    struct told_held told;
    if (schema_read(&told, told_held_schema(), body) != OK || item_decode(&item, told.encoded) != OK) return ERR_FORMAT;
    struct left_object object = {.item = &item, .published_ms = told.arrived_ms};
    object.passed_on = bytes_equal_text(item.type, SHARE_TYPE) && share_read(&facts, &original, item.text) == OK;
    if (object.passed_on) object.item = &original;
    if (!statement_is(object.item->type) && object_texts_read(&texts, object.item->text))
        object.name = bytes_of_buf(&texts.texts[0]);
    (showing->invocation->json ? object_json : showing->plain ? object_words : object_text)(showing, &object);
    showing->held++;
    object_texts_free(&texts);
    return buf_result(&showing->objects);
}

/* Handles one reply frame. The node sends a ledger row's objects before the row itself. */
static enum err answer_take(void *context, const struct frame *frame) {
    struct showing *showing = context;
    struct told_ledger_row told;
    if (frame->type == FRAME_ANSWER_HELD) return object_take(showing, frame->body);
    if (frame->type != FRAME_ANSWER_LEDGER || schema_read(&told, told_disclosed_schema(), frame->body) != OK) return ERR_FORMAT;
    ledger_record_read(&showing->record, &told);
    showing->gone = told.gone;
    row_show(showing, told.number, &showing->record);
    buf_clear(&showing->objects);
    showing->held = 0;
    return OK;
}

/* Requests the rows in batches, so that the node can do other work in between. */
static enum outcome objects_show(struct showing *showing) {
    struct ask_disclosed ask = {.since_ms = showing->filter.since_ms, .until_ms = showing->filter.until_ms, .to = showing->to};
    enum outcome outcome;
    do {
        uint64_t counts[2] = {0};
        outcome =
            client_counts(&showing->source.client, QUESTION_OF(DISCLOSED, ask_disclosed, &ask), answer_take, showing, counts, 2);
        ask.from = counts[0];
        ask.until = counts[1];
    } while (outcome == OUTCOME_SUCCESS && ask.from > 0);
    return outcome;
}

/* --- the command --- */

/* Reads --to: a name, or an agency's id. */
static enum outcome to_read(struct showing *showing) {
    const char *to = command_value(showing->invocation, "to");
    if (!to) return OUTCOME_SUCCESS;
    showing->to = bytes_of(showing->agency_id, sizeof showing->agency_id);
    for (size_t i = 0; i < showing->names.count; i++) {
        if (strcmp(showing->names.list[i].name, to) != 0) continue;
        memcpy(showing->agency_id, showing->names.list[i].agency_id, sizeof showing->agency_id);
        return OUTCOME_SUCCESS;
    }
    if (hex_decode(showing->agency_id, sizeof showing->agency_id, bytes_of_text(to))) return OUTCOME_SUCCESS;
    SCOPED struct buf known = {0};
    trust_names(showing->invocation->dir, &known);
    return command_fail(showing->invocation, OUTCOME_REFUSED,
                        "--to: no trusted agency is named '%s'; trusted agencies: %.*s\nFor an agency that is no longer "
                        "trusted, give its id from `comity ledger show --json`",
                        to, (int)known.size, (const char *)known.data);
}

enum outcome ledger_show(const struct invocation *invocation) {
    struct showing showing = {.invocation = invocation, .with_objects = command_has(invocation, "objects")};
    enum outcome outcome = ledger_filter_read(&showing.filter, invocation);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    if (showing.with_objects && showing.filter.kind_set && showing.filter.kind != DISCLOSURE_OUT)
        return command_usage(invocation, "--objects lists disclosed objects: it needs rows of kind out");
    showing.plain = terminal_present() && !command_has(invocation, "details");
    if (showing.plain || !showing.with_objects)
        terminal_table(showing.plain ? LEDGER_ROW_COLUMNS : "row 6, time (UTC) 24, kind 5, what happened");
    outcome = ledger_source_open(&showing.source, invocation, showing.with_objects);
    if (outcome == OUTCOME_SUCCESS) {
        ledger_names_read(&showing.names, &showing.source);
        outcome = to_read(&showing);
    }
    if (outcome == OUTCOME_SUCCESS)
        outcome = showing.with_objects ? objects_show(&showing) : ledger_source_rows(&showing.source, 1, 0, row_show, &showing);
    if (outcome == OUTCOME_SUCCESS) other_nodes_tell(invocation, showing.source.store ? showing.source.node_id : NULL, "rows");
    ledger_source_close(&showing.source);
    ledger_names_free(&showing.names);
    buf_free(&showing.out);
    buf_free(&showing.objects);
    buf_free(&showing.record.details);
    return outcome == OUTCOME_SUCCESS && showing.shown == 0 ? OUTCOME_NOT_FOUND : outcome;
}
