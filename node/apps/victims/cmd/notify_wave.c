/* The verbs of `comity notify` about hosts and their problems: wave and hosts. */
#include "node/cmd/cli/print.h"
#include "node/cmd/cli/client.h"
#include "node/apps/victims/cmd/notify_verbs.h"
#include "node/apps/victims/cmd/wave_words.h"
#include "node/apps/victims/requests.h"
#include "node/formats/json/document_map.h"

#define TABLE_ROWS 200

static struct bytes problem_of(const struct invocation *invocation) {
    return asked_text(invocation->argument_count > 1 ? invocation->arguments[1] : "");
}

/* --- the wave --- */

enum outcome notify_wave(const struct invocation *invocation) {
    const struct ask_notify_wave ask = {problem_of(invocation)};
    const char *by = command_value(invocation, "per");
    const bool csv = command_has(invocation, "csv");
    SCOPED struct buf answer = {0}, out = {0};
    if (by && !wave_has_view(by)) return command_usage(invocation, "--per %s: give day, sector or problem", by);
    if (csv && invocation->json) return command_usage(invocation, "give --csv or --json, not both");
    enum outcome outcome = client_fetch(invocation, QUESTION_OF(NOTIFY, ask_notify_wave, &ask), &answer);
    const struct bytes document = bytes_of_buf(&answer);
    if (outcome == OUTCOME_SUCCESS && !document_flag(document, "complete"))
        outcome = command_fail(invocation, OUTCOME_REFUSED, WAVE_INCOMPLETE);
    if (outcome == OUTCOME_SUCCESS && invocation->json) outcome = client_document_print(invocation, document, NULL);
    if (outcome == OUTCOME_SUCCESS && csv) wave_csv(&out, document, by ? by : "day");
    if (outcome == OUTCOME_SUCCESS && !csv && !invocation->json) wave_words(&out, document, by);
    if (out.failed) outcome = command_fail(invocation, OUTCOME_INTERNAL, "out of memory");
    command_print_buf(&out);
    if (outcome == OUTCOME_SUCCESS && document_number(document, "hosts") == 0) outcome = OUTCOME_NOT_FOUND;
    return outcome;
}

/* --- the hosts --- */

static void host_keep(void *context, struct bytes host) {
    struct document_rows *hosts = context;
    buf_put(&hosts->values, document_value(host));
    hosts->count++;
}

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
        document_each(bytes_of_buf(&page), "hosts", host_keep, &hosts);
        ask.after = document_number(bytes_of_buf(&page), "next");
    } while (outcome == OUTCOME_SUCCESS && ask.after != 0 && (invocation->json || hosts.count < TABLE_ROWS));
    const bool found = hosts.count > 0;
    document_map(&document, KEY("hosts", &hosts), KEY("more", (bool)(ask.after != 0)));
    if (outcome == OUTCOME_SUCCESS && document.failed) outcome = command_fail(invocation, OUTCOME_INTERNAL, "out of memory");
    if (outcome == OUTCOME_SUCCESS) outcome = client_document_print(invocation, bytes_of_buf(&document), hosts_words);
    buf_free(&hosts.values);
    return outcome == OUTCOME_SUCCESS && !found ? OUTCOME_NOT_FOUND : outcome;
}
