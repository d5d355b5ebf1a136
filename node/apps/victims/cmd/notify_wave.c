/* The verbs of `comity notify` about hosts and their problems: wave and hosts. */
#include "node/cmd/cli/print.h"
#include "node/base/texts.h"
#include "node/cmd/cli/client.h"
#include "node/cmd/cli/consent.h"
#include "node/cmd/cli/dealing.h"
#include "node/apps/victims/cmd/notify_verbs.h"
#include "node/apps/victims/cmd/wave_words.h"
#include "node/apps/victims/requests.h"
#include "node/formats/json/document_map.h"

#define TABLE_ROWS 200

static struct bytes problem_of(const struct invocation *invocation) {
    return asked_text(invocation->argument_count > 1 ? invocation->arguments[1] : "");
}

/* --- the wave --- */

static enum err own_words(struct buf *out, struct bytes document) {
    totals_own_words(out, document);
    return buf_result(out);
}

static enum err groups_words(struct buf *out, struct bytes document) {
    totals_words(out, document);
    if (out->size == 0) buf_put_text(out, "The totals wait in the outbox: see `comity status`.\n");
    return buf_result(out);
}

static enum outcome totals_tell(const struct invocation *invocation, const char *to) {
    struct ask_notify_tell ask = {.verb = asked_text("preview"), .problem = problem_of(invocation)};
    SCOPED struct buf answer = {}, outlook = {};
    if (!text_begins(to, "group:") || command_has(invocation, "per") || command_has(invocation, "csv"))
        return command_usage(invocation, "the totals of a wave go to one group: give --to group:NAME, without --per and --csv");
    ask.group = asked_text(to + strlen("group:"));
    enum outcome outcome = dealing_label(invocation, "tlp", &ask.tlp);
    if (outcome == OUTCOME_SUCCESS && command_has(invocation, "dry-run"))
        return client_print(invocation, QUESTION_OF(NOTIFY, ask_notify_tell, &ask), own_words);
    if (outcome == OUTCOME_SUCCESS && consent_wanted(invocation)) {
        outcome = client_fetch(invocation, QUESTION_OF(NOTIFY, ask_notify_tell, &ask), &answer);
        totals_own_words(&outlook, bytes_of_buf(&answer));
        if (outcome == OUTCOME_SUCCESS) outcome = consent_ask(invocation, bytes_of_buf(&outlook), "Publish them?");
    }
    ask.verb = asked_text("tell");
    if (outcome == OUTCOME_SUCCESS) outcome = client_fetch(invocation, QUESTION_OF(NOTIFY, ask_notify_tell, &ask), &answer);
    return outcome == OUTCOME_SUCCESS ? client_print(invocation, QUESTION(NOTIFY, ask_notify_totals, ask.problem), groups_words)
                                      : outcome;
}

/* Adds the key `groups`, with the members' totals. */
static enum outcome groups_add(const struct invocation *invocation, struct buf *wave) {
    SCOPED struct buf totals = {}, more = {};
    struct document_rows groups = {};
    const enum outcome outcome = client_fetch(invocation, QUESTION(NOTIFY, ask_notify_totals, problem_of(invocation)), &totals);
    (void)document_each(bytes_of_buf(&totals), "groups", notify_row_keep, &groups);
    document_map(&more, KEY("groups", &groups));
    buf_free(&groups.values);
    return outcome != OUTCOME_SUCCESS || document_merge(wave, bytes_of_buf(&more)) == OK
               ? outcome
               : command_fail(invocation, OUTCOME_INTERNAL, "out of memory");
}

enum outcome notify_wave(const struct invocation *invocation) {
    const struct ask_notify_wave ask = {problem_of(invocation)};
    const char *by = command_value(invocation, "per");
    const bool csv = command_has(invocation, "csv");
    SCOPED struct buf answer = {0}, out = {0};
    if (command_has(invocation, "to")) return totals_tell(invocation, command_value(invocation, "to"));
    if (command_has(invocation, "tlp") || command_has(invocation, "dry-run"))
        return command_usage(invocation, "--tlp and --dry-run need --to group:NAME");
    if (by && !wave_has_view(by)) return command_usage(invocation, "--per %s: give day, sector or problem", by);
    if (csv && invocation->json) return command_usage(invocation, "give --csv or --json, not both");
    enum outcome outcome = client_fetch(invocation, QUESTION_OF(NOTIFY, ask_notify_wave, &ask), &answer);
    if (outcome == OUTCOME_SUCCESS && ask.problem.size > 0 && !csv) outcome = groups_add(invocation, &answer);
    const struct bytes document = bytes_of_buf(&answer);
    if (outcome == OUTCOME_SUCCESS && !document_flag(document, "complete"))
        outcome = command_fail(invocation, OUTCOME_REFUSED, WAVE_INCOMPLETE);
    if (outcome == OUTCOME_SUCCESS && invocation->json) outcome = client_document_print(invocation, document, NULL);
    if (outcome == OUTCOME_SUCCESS && csv) wave_csv(&out, document, by ? by : "day");
    if (outcome == OUTCOME_SUCCESS && !csv && !invocation->json) wave_words(&out, document, by);
    if (outcome == OUTCOME_SUCCESS && !by && !invocation->json) totals_words(&out, document);
    if (out.failed) outcome = command_fail(invocation, OUTCOME_INTERNAL, "out of memory");
    command_print_buf(&out);
    if (outcome == OUTCOME_SUCCESS && document_number(document, "hosts") + document_count(document, "groups") == 0)
        outcome = OUTCOME_NOT_FOUND;
    return outcome;
}

/* --- the hosts --- */

static enum err hosts_words(struct buf *out, struct bytes document) {
    const enum err err = print_list(
        out, document, "hosts",
        "host 60, port, type, problem, state, since (UTC): since_ms, last seen (UTC): seen_ms, constituent 40, notification", NULL,
        "There is no such host.\n");
    if (document_flag(document, "more")) buf_put_text(out, "There may be further hosts: --json gives all.\n");
    return err;
}

enum outcome notify_hosts(const struct invocation *invocation) {
    struct ask_notify_hosts ask = {problem_of(invocation), asked_text(command_value(invocation, "constituent")),
                                   asked_text(command_value(invocation, "state")), 0, invocation->json ? 0 : TABLE_ROWS};
    struct document_rows hosts = {0};
    SCOPED struct buf page = {0}, document = {0};
    enum outcome outcome;
    do {
        buf_clear(&page);
        outcome = client_fetch(invocation, QUESTION_OF(NOTIFY, ask_notify_hosts, &ask), &page);
        if (outcome == OUTCOME_SUCCESS && !document_flag(bytes_of_buf(&page), "complete"))
            outcome = command_fail(invocation, OUTCOME_REFUSED, WAVE_INCOMPLETE);
        document_each(bytes_of_buf(&page), "hosts", notify_row_keep, &hosts);
        ask.after = document_number(bytes_of_buf(&page), "next");
    } while (outcome == OUTCOME_SUCCESS && ask.after != 0 && (invocation->json || hosts.count < TABLE_ROWS));
    const bool found = hosts.count > 0;
    document_map(&document, KEY("hosts", &hosts), KEY("more", (bool)(ask.after != 0)));
    if (outcome == OUTCOME_SUCCESS && document.failed) outcome = command_fail(invocation, OUTCOME_INTERNAL, "out of memory");
    if (outcome == OUTCOME_SUCCESS) outcome = client_document_print(invocation, bytes_of_buf(&document), hosts_words);
    buf_free(&hosts.values);
    return outcome == OUTCOME_SUCCESS && !found ? OUTCOME_NOT_FOUND : outcome;
}
