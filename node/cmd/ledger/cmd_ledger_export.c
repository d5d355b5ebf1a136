/* comity ledger export: the ledger, or a part of it, as a file that stands by itself: JSON lines, with the agency's chain and a signed end. */
#include "node/cmd/ledger/cmd_ledger.h"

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
    struct ledger_export export;
};

static void line_write(struct exporting *exporting) { private_file_write(&exporting->out, &exporting->line); }

static bool row_line(void *context, uint64_t number, const struct disclosure_record *record) {
    struct exporting *exporting = context;
    ledger_export_row(&exporting->line, &exporting->export, number, record, false);
    line_write(exporting);
    return !exporting->out.failed;
}

static bool head_take(void *context, const struct disclosure_head *head) {
    struct exporting *exporting = context;
    if (head->number == exporting->end) exporting->head = *head;
    return true;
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
    exporting->export = (struct ledger_export){.since_ms = exporting->filter.since_ms, .until_ms = exporting->filter.until_ms};
    ledger_export_begin(&exporting->line, &exporting->export, &exporting->source.own.card, clock_wall_ms());
    line_write(exporting);
    enum outcome outcome = ledger_source_rows(&exporting->source, 1, exporting->end, row_line, exporting);
    if (outcome == OUTCOME_SUCCESS) outcome = ledger_source_heads(&exporting->source, head_take, exporting);
    if (outcome == OUTCOME_SUCCESS && exporting->head.number == 0)
        return command_fail(exporting->invocation, OUTCOME_INTERNAL, "the node's signature cannot be read: `comity ledger verify`");
    if (outcome != OUTCOME_SUCCESS) return outcome;
    ledger_export_end(&exporting->line, &exporting->head);
    line_write(exporting);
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
            buf_put_format(&out, "{\"rows\":%" PRIu64 ",\"details\":%" PRIu64 ",\"signed\":%" PRIu64 "}\n", exporting.export.rows,
                           exporting.export.told, exporting.end);
        else
            buf_put_format(&out, "%" PRIu64 " rows, %" PRIu64 " of them with details, signed up to row %" PRIu64 ", in %s\n",
                           exporting.export.rows, exporting.export.told, exporting.end, path);
        command_print_buf(&out);
    }
    ledger_source_close(&exporting.source);
    buf_free(&exporting.line);
    buf_free(&out);
    return outcome;
}
