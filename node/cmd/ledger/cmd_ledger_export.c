/* comity ledger export: the ledger, or a part of it, as a file that stands by itself: JSON lines, with the agency's chain and a signed end. */
#include "node/cmd/ledger/cmd_ledger.h"
#include "node/formats/json/document_map.h"

#include "crypto/agency_choice.h"
#include "gossip/codec/pack.h"
#include "node/base/clock.h"
#include "node/cmd/cli/private_file.h"
#include "node/base/moment.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

struct exporting {
    const struct invocation *invocation;
    struct ledger_filter filter;
    struct ledger_source source;
    struct disclosure_head head; /* the signed end; number 0: not seen */
    uint64_t end;                /* its number */
    struct private_file out;
    struct buf line;
    uint64_t rows, told; /* written, and with details */
};

static void line_write(struct exporting *exporting) { private_file_write(&exporting->out, &exporting->line); }

static void time_put(struct json_out *json, const char *key, uint64_t time_ms, bool set) {
    json_out_keys(json, set ? KEY_MOMENT(key, time_ms) : KEY_NIL(key));
}

static void first_line(struct exporting *exporting) {
    struct json_out json = json_out_of(&exporting->line);
    const struct card *card = &exporting->source.own.card;
    struct buf released = {0}; /* the chain as every version of the auditor's tool reads it */
    json_out_object(&json);
    json_out_keys(&json, KEY("comity_ledger", 1u), KEY_HEX("agency", card->agency.id, AGENCY_ID_BYTES),
                  KEY("name", card->agency.name));
    time_put(&json, "exported", clock_wall_ms(), true);
    time_put(&json, "since", exporting->filter.since_ms, exporting->filter.since_ms > 0);
    time_put(&json, "until", exporting->filter.until_ms, exporting->filter.until_ms != UINT64_MAX);
    json_out_key(&json, "chain");
    json_out_hex(&json, agency_released(&released, card->chain) ? bytes_of_buf(&released) : card->chain);
    buf_free(&released);
    json_out_object_end(&json);
    json_out_line(&json);
    line_write(exporting);
}

/* Behind the wanted time rows go without details, up to the signed end: so the signature reaches every row. */
static bool row_line(void *context, uint64_t number, const struct disclosure_record *record) {
    struct exporting *exporting = context;
    struct disclosure_row row;
    struct json_out json = json_out_of(&exporting->line);
    bool good = record->row_state == DISCLOSURE_GOOD && disclosure_row_read(&row, bytes_of(record->row, sizeof record->row)) == OK;
    if (good && exporting->rows == 0 && row.time_ms < exporting->filter.since_ms) return true;
    bool told = good && ledger_filter_takes(&exporting->filter, &row) && record->details_state == DISCLOSURE_GOOD &&
                !disclosure_unsalted(record);
    json_out_object(&json);
    json_out_keys(&json, KEY("number", number),
                  record->row_state == DISCLOSURE_GOOD ? KEY_HEX("row", record->row, sizeof record->row) : KEY_NIL("row"));
    if (good) {
        json_out_keys(&json, KEY("kind", disclosure_kind_name(row.kind)));
        time_put(&json, "time", row.time_ms, true);
    }
    json_out_keys(&json, told ? KEY_HEX("salt", record->salt, sizeof record->salt) : KEY_NIL("salt"));
    json_out_key(&json, "packed");
    told ? json_out_hex(&json, bytes_of_buf(&record->details)) : json_out_null(&json);
    json_out_key(&json, "details");
    if (told)
        ledger_put_details(&json, record);
    else
        json_out_null(&json);
    json_out_object_end(&json);
    json_out_line(&json);
    line_write(exporting);
    exporting->rows++;
    exporting->told += told;
    return !exporting->out.failed;
}

static bool head_take(void *context, const struct disclosure_head *head) {
    struct exporting *exporting = context;
    if (head->number == exporting->end) exporting->head = *head;
    return true;
}

static void last_line(struct exporting *exporting) {
    const struct disclosure_head *head = &exporting->head;
    struct json_out json = json_out_of(&exporting->line);
    json_out_map(&json, KEY("signed", head->number), KEY("time_ms", head->time_ms), KEY_HEX("row_hash", head->row_hash, HASH_BYTES),
                 KEY_HEX("node", head->node_id, NODE_ID_BYTES), KEY_HEX("signature", head->signature, SIGN_BYTES));
    json_out_line(&json);
    line_write(exporting);
}

/* The node tells of the export in the ledger and signs its end. */
static enum outcome end_sign(struct exporting *exporting) {
    struct client *client = &exporting->source.client;
    uint64_t counts[2] = {0};
    char about[80] = "", moment[MOMENT_TEXT_BYTES];
    if (exporting->filter.since_ms > 0) {
        moment_text(moment, exporting->filter.since_ms);
        snprintf(about, sizeof about, "since %s", moment);
    }
    if (exporting->filter.until_ms != UINT64_MAX) {
        moment_text(moment, exporting->filter.until_ms);
        snprintf(about + strlen(about), sizeof about - strlen(about), "%suntil %s", *about ? " " : "", moment);
    }
    enum outcome outcome = client_counts(client, QUESTION(LEDGER_SIGN, ask_name, asked_text(about)), NULL, NULL, counts, 2);
    exporting->end = counts[0];
    return outcome;
}

/* --- the file --- */

static enum outcome lines_write(struct exporting *exporting) {
    first_line(exporting);
    enum outcome outcome = ledger_source_rows(&exporting->source, 1, exporting->end, row_line, exporting);
    if (outcome == OUTCOME_SUCCESS) outcome = ledger_source_heads(&exporting->source, head_take, exporting);
    if (outcome == OUTCOME_SUCCESS && exporting->head.number == 0)
        return command_fail(exporting->invocation, OUTCOME_INTERNAL, "the node's signature cannot be read: `comity ledger verify`");
    if (outcome == OUTCOME_SUCCESS) last_line(exporting);
    return outcome;
}

enum outcome ledger_export(const struct invocation *invocation, const char *path) {
    struct exporting exporting = {.invocation = invocation};
    struct buf out = {0};
    enum outcome outcome = ledger_filter_read(&exporting.filter, invocation);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    if (exporting.filter.kind_set) return command_usage(invocation, "--kind is for show: an export includes every row");
    outcome = ledger_source_open(&exporting.source, invocation, true);
    if (outcome == OUTCOME_SUCCESS) outcome = end_sign(&exporting);
    if (outcome == OUTCOME_SUCCESS) outcome = private_file_open(&exporting.out, invocation, path);
    if (outcome == OUTCOME_SUCCESS) outcome = lines_write(&exporting);
    outcome = private_file_finish(&exporting.out, outcome);
    if (outcome == OUTCOME_SUCCESS && exporting.out.file != stdout) {
        if (invocation->json)
            buf_put_format(&out, "{\"rows\":%" PRIu64 ",\"details\":%" PRIu64 ",\"signed\":%" PRIu64 "}\n", exporting.rows,
                           exporting.told, exporting.end);
        else
            buf_put_format(&out, "%" PRIu64 " rows, %" PRIu64 " of them with details, signed up to row %" PRIu64 ", in %s\n",
                           exporting.rows, exporting.told, exporting.end, path);
        command_print_buf(&out);
    }
    ledger_source_close(&exporting.source);
    buf_free(&exporting.line);
    buf_free(&out);
    return outcome;
}
