#include "node/cmd/publish/audience.h"
#include "node/formats/json/document_map.h"

#include "node/client/publish_send.h"
#include "node/control/readers/audience_rows.h"
#include "node/control/requests_publish.h"
#include "gossip/policy/setexpr.h"
#include "node/base/log.h"
#include "node/cmd/cli/dealing.h"
#include "node/identity/trust_files.h"
#include "node/formats/text/name_list.h"
#include "node/access/guests.h"

#include <inttypes.h>
#include <string.h>
#include <stdlib.h>

enum outcome audience_source_option(const struct invocation *invocation, const char **out) {
    *out = command_value(invocation, "own-source");
    if (!*out || (pack_utf8_valid(bytes_of_text(*out)) && **out && strlen(*out) <= AUDIENCE_SOURCE_BYTES)) return OUTCOME_SUCCESS;
    return command_usage(invocation, "--own-source: name your source in 1 to %d bytes of text", AUDIENCE_SOURCE_BYTES);
}

enum outcome audience_options(const struct invocation *invocation, struct audience_request *request) {
    *request = (struct audience_request){.to = command_value(invocation, "to"), .to_all = command_has(invocation, "to-all")};
    enum outcome outcome = audience_source_option(invocation, &request->own_source);
    if (outcome == OUTCOME_SUCCESS) outcome = dealing_label(invocation, "tlp", &request->tlp);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    if (request->to && request->to_all) return command_usage(invocation, "--to and --to-all contradict each other");
    if (!request->to && !request->to_all)
        return command_usage(
            invocation,
            "no recipients: give --to NAME[,NAME...] or --to group:NAME, or --to-all for all agencies that are trusted now");
    return OUTCOME_SUCCESS;
}

static enum outcome unknown_name(const struct invocation *invocation, struct bytes name) {
    struct buf known = {0};
    if (bytes_equal_text(name, LIST_SELF))
        return command_fail(invocation, OUTCOME_REFUSED,
                            "--to: '" LIST_SELF
                            "' stands alone, and is for `comity publish`; this agency's nodes also get all that "
                            "partners get. Nothing was published");
    trust_names(invocation->dir, &known);
    enum outcome outcome = command_fail(
        invocation, OUTCOME_REFUSED,
        "--to: no trusted agency is named '%.*s'; trusted agencies: %.*s\nNothing was published. A group is written group:NAME",
        (int)name.size, (const char *)name.data, (int)known.size, known.data ? (const char *)known.data : "");
    buf_free(&known);
    return outcome;
}

/* --to as the engine takes it: one expression. Unknown and malformed names are refused before anything is sent. */
static enum outcome names_pack(const struct invocation *invocation, const char *text, struct buf *out) {
    struct setexpr expression;
    const char *what;
    size_t at;
    if (setexpr_parse(&expression, bytes_of_text(text), &at, &what) != OK)
        return command_fail(invocation, OUTCOME_REFUSED, "--to: character %zu of '%s': %s; nothing was published", at + 1, text,
                            what);
    for (size_t i = 0; i < expression.step_count; i++) {
        char name[TRUST_NAME_BYTES_MAX + 1];
        const struct setexpr_step *step = &expression.steps[i];
        if (step->kind != SETEXPR_NAME || client_is_given()) continue; /* such a process may not read the pins; the engine checks */
        memcpy(name, step->name.data, step->name.size);
        name[step->name.size] = 0;
        if (strcmp(name, GUESTS_ALL) != 0 && !trust_name_known(invocation->dir, name)) return unknown_name(invocation, step->name);
    }
    pack_write_str(out, bytes_of_text(text));
    return OUTCOME_SUCCESS;
}

static bool addressed(void *context, const char *name) {
    struct audience_rows rows = audience_rows_of(bytes_of_buf(context));
    struct audience_row row;
    while (audience_rows_next(&rows, &row))
        if (bytes_equal_text(row.name, name)) return true;
    return false;
}

/* The node does not know a partner whose card it cannot read. */
static void left_out_tell(const struct invocation *invocation, struct buf *audience) {
    struct buf cards = {0};
    trust_files_damaged(&cards, invocation->dir, addressed, audience);
    if (cards.size > 0)
        command_fail(
            invocation, OUTCOME_SUCCESS,
            "warning: --to-all leaves out the partners whose cards are damaged: %.*s. Add their cards again, and publish to them",
            (int)cards.size, (const char *)cards.data);
    buf_free(&cards);
}

static void guests_tell(const struct invocation *invocation, const struct audience_request *request, struct bytes audience) {
    struct audience_rows rows = audience_rows_of(audience);
    struct audience_row row;
    struct setexpr expression;
    bool left_out =
        request->to_all ||
        (request->to && setexpr_parse(&expression, bytes_of_text(request->to), &(size_t){0}, &(const char *){NULL}) == OK &&
         expression.all);
    while (left_out && audience_rows_next(&rows, &row)) left_out = !(row.notes & AUDIENCE_GUEST);
    if (left_out && !client_is_given() && guests_file_has(invocation->dir, NULL))
        command_fail(invocation, OUTCOME_SUCCESS, "note: guests are not among all; `--to all," GUESTS_ALL "` adds them");
}

enum outcome audience_begin(struct client *client, const struct audience_request *request, struct publish_send *send) {
    struct buf names = {0};
    enum outcome outcome = request->to && !request->kept ? names_pack(client->invocation, request->to, &names) : OUTCOME_SUCCESS;
    if (request->kept) pack_write_str(&names, bytes_of_text(LIST_SELF));
    const struct ask_publish ask = {.tlp = request->tlp,
                                    .to_all = request->to_all,
                                    .recipients = {request->to != NULL, bytes_of_buf(&names)},
                                    .own_source = asked_text(request->own_source),
                                    .list = asked_text(request->list[0] && !request->own ? request->list : NULL),
                                    .valid_for_ms = request->valid_for_ms,
                                    .earlier = request->earlier,
                                    .recalled_too = request->recalled_too};
    send->link = &client->link;
    send->dry = request->lint;
    send->unread_too = command_has(client->invocation, "unread");
    if (outcome == OUTCOME_SUCCESS && !publish_send_open(send, &ask))
        outcome = client_ended(client, send->batches.lost, &send->batches.end);
    if (outcome == OUTCOME_SUCCESS && request->to_all) left_out_tell(client->invocation, &send->audience);
    if (outcome == OUTCOME_SUCCESS) guests_tell(client->invocation, request, bytes_of_buf(&send->audience));
    buf_free(&names);
    /* An unknown recipient is a refusal, not a search that found nothing. */
    return outcome == OUTCOME_NOT_FOUND ? OUTCOME_REFUSED : outcome;
}

enum outcome audience_open(struct client *client, const struct audience_request *request, struct buf *audience) {
    struct publish_send *send = calloc(1, sizeof *send);
    if (!send) return command_fail(client->invocation, OUTCOME_INTERNAL, "%s", err_text(ERR_MEMORY));
    const enum outcome outcome = audience_begin(client, request, send);
    buf_put(audience, bytes_of_buf(&send->audience));
    publish_send_free(send);
    free(send);
    return outcome;
}

enum outcome audience_check(const struct invocation *invocation, const struct audience_request *request, struct buf *audience) {
    struct client client;
    struct audience_request rehearsal = *request;
    rehearsal.lint = true;
    enum outcome outcome = client_open(&client, invocation);
    if (outcome == OUTCOME_SUCCESS) outcome = audience_open(&client, &rehearsal, audience);
    client_close(&client);
    return outcome;
}

void audience_json(struct json_out *json, struct bytes audience) {
    struct audience_rows rows = audience_rows_of(audience);
    struct audience_row row;
    json_out_array(json);
    while (audience_rows_next(&rows, &row)) {
        json_out_object(json);
        json_out_keys(json, KEY("name", row.name), KEY("nodes", row.nodes));
        if (row.away.size > 0) json_out_key(json, "away"), json_out_string(json, row.away);
        if (row.notes & AUDIENCE_NO_ML_KEM) json_out_keys(json, KEY("ml_kem", (bool)false));
        if (row.notes & AUDIENCE_GUEST) json_out_keys(json, KEY("guest", (bool)true));
        json_out_object_end(json);
    }
    json_out_array_end(json);
}

/* So many recipients are listed with their nodes. Of more, the line has the first names; warnings have their own lines. */
#define LISTED_MAX 6

struct summary {
    struct name_list all, away, weak;
    struct buf aways, idle; /* a line for each recipient that is away, and for the first ones that get nothing */
    size_t idle_count;
    uint64_t nodes;
};

static int rows_order(const void *one, const void *other) {
    return bytes_compare(((const struct audience_row *)one)->name, ((const struct audience_row *)other)->name);
}

static void summary_add(struct summary *summary, const struct audience_row *row) {
    char safe[256];
    log_escape(safe, sizeof safe, row->name);
    if (row->nodes == 0 && row->away.size == 0 && !(row->notes & AUDIENCE_GUEST)) {
        if (summary->idle_count++ < LISTED_MAX) buf_put_format(&summary->idle, "Not to %s.\n", safe);
        return;
    }
    summary->nodes += row->nodes;
    name_list_add(&summary->all, safe);
    if (row->notes & AUDIENCE_NO_ML_KEM) name_list_add(&summary->weak, safe);
    if (row->away.size == 0) return;
    name_list_add(&summary->away, safe);
    buf_put_format(&summary->aways, "%s is offline (%.*s): it receives this when it is back.\n", safe, (int)row->away.size,
                   (const char *)row->away.data);
}

static void warnings_text(struct buf *out, const struct summary *summary) {
    if (summary->away.count > LISTED_MAX)
        buf_put_format(out, "%s are offline: they receive this when they are back. `comity status` says why.\n",
                       summary->away.text);
    else
        buf_put(out, bytes_of_buf(&summary->aways));
    if (summary->weak.count > 0)
        buf_put_format(out, "note: no ML-KEM key of %s is here yet. What is sealed before it arrives has X25519 alone.\n",
                       summary->weak.text);
}

/* Frees the summary. */
static void remarks_text(struct buf *out, struct summary *summary, bool idle_too, const struct audience_request *request) {
    if (idle_too) buf_put(out, bytes_of_buf(&summary->idle));
    if (summary->idle_count > LISTED_MAX)
        buf_put_format(out, "%zu more get nothing: --json lists all.\n", summary->idle_count - LISTED_MAX);
    if (!request->lint) warnings_text(out, summary);
    buf_free(&summary->aways);
    buf_free(&summary->idle);
}

void audience_text(struct buf *out, struct bytes audience, const struct audience_request *request) {
    struct audience_rows rows = audience_rows_of(audience);
    struct audience_row *sorted = calloc(rows.left + 1u, sizeof *sorted);
    struct summary summary = {0};
    size_t count = 0;
    char safe[256];
    out->failed |= !sorted;
    if (!sorted) return;
    while (audience_rows_next(&rows, &sorted[count])) count++;
    if (count > LISTED_MAX) qsort(sorted, count, sizeof *sorted, rows_order);
    for (size_t i = 0; i < count; i++) summary_add(&summary, &sorted[i]);
    buf_put_text(out, request->to_all ? "To all agencies that are trusted now:" : "To:");
    if (request->kept) buf_put_format(out, " this agency's own nodes alone, as the list %s", request->list);
    for (size_t i = 0; count <= LISTED_MAX && i < count; i++) {
        log_escape(safe, sizeof safe, sorted[i].name);
        if (sorted[i].notes & AUDIENCE_GUEST)
            buf_put_format(out, " %s (guest: at its next pull)%s", safe, i + 1 < count ? "," : "");
        else
            buf_put_format(out, " %s (%" PRIu64 " node%s)%s", safe, sorted[i].nodes, sorted[i].nodes == 1 ? "" : "s",
                           i + 1 < count ? "," : "");
    }
    if (count > LISTED_MAX) buf_put_format(out, " %s (%" PRIu64 " nodes)", summary.all.text, summary.nodes);
    buf_put_text(out, "\n");
    remarks_text(out, &summary, count > LISTED_MAX, request);
    free(sorted);
}

void audience_remarks(struct buf *out, struct bytes audience, const struct audience_request *request) {
    struct audience_rows rows = audience_rows_of(audience);
    struct summary summary = {0};
    for (struct audience_row row; audience_rows_next(&rows, &row);) summary_add(&summary, &row);
    remarks_text(out, &summary, true, request);
}
