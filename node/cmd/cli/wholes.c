#include "node/cmd/cli/wholes.h"

#include "node/cmd/cli/print.h"
#include "node/formats/values/stixid.h"

#include <inttypes.h>

/* What has happened to the objects that an act counts, and to those that needed nothing. */
static const struct {
    const char *verb, *done, *known;
} deeds[] = {
    {"share", "passed on", "were there already"},
    {"ask", "asked for", "need no request, or have one"},
    {"grant", "permitted", ""},
    {"deny", "denied", ""},
    {"withdraw", "no longer permitted", ""},
    {"hold", "kept as evidence", "were on hold already"},
    {"release", "no longer kept", ""},
};

void wholes_grant_notes(struct buf *out, struct bytes document) {
    const struct bytes codes = document_string(document, "codes_in_force");
    if (codes.size > 0)
        buf_put_format(
            out,
            "\nThe object's handling code %.*s stays in force: under H2 nobody can pass it on, and under H1 not to a court.\n"
            "To consent, grant again with --for NAME --to NAME --codes %.*s.\n",
            (int)codes.size, (const char *)codes.data, (int)codes.size, (const char *)codes.data);
    const struct bytes warning = document_string(document, "warning");
    if (warning.size > 0) buf_put_format(out, "\nNote: %.*s.\n", (int)warning.size, (const char *)warning.data);
}

void wholes_missing_note(const struct invocation *invocation, uint64_t missing) {
    if (missing > 0)
        command_fail(invocation, OUTCOME_SUCCESS, "note: objects that it lists and that are not stored here: %" PRIu64, missing);
}

void wholes_alone_note(const struct invocation *invocation, const char *id) {
    const struct bytes type = stixid_type(bytes_of_text(id));
    if (!command_has(invocation, "whole") && (bytes_equal_text(type, "report") || bytes_equal_text(type, "grouping")))
        command_fail(invocation, OUTCOME_SUCCESS,
                     "note: this covers the report alone; --whole also covers the objects that it lists");
}

static void account_print(struct bytes verb, struct bytes document) {
    const uint64_t count = document_number(document, "count"), known = document_number(document, "known");
    const uint64_t left = document_number(document, "left_count");
    SCOPED struct buf out = {0};
    size_t at = 0;
    while (at + 1 < countof(deeds) && !bytes_equal_text(verb, deeds[at].verb)) at++;
    buf_put_format(&out, "%" PRIu64 " object%s %s", count, count == 1 ? "" : "s", deeds[at].done);
    if (known > 0) buf_put_format(&out, "; %" PRIu64 " %s", known, deeds[at].known);
    if (left > 0) buf_put_format(&out, "; %" PRIu64 " left out", left);
    const struct bytes label = document_string(document, "tlp");
    if (label.size > 0) buf_put_format(&out, "; sent under %.*s at most", (int)label.size, (const char *)label.data);
    buf_put_text(&out, "\n");
    const size_t named = print_table(&out, document, "left_out", "left out: title, for: agency, why: reason, id", NULL);
    if (left > named) buf_put_format(&out, "and %" PRIu64 " more\n", left - named);
    wholes_grant_notes(&out, document);
    command_print_buf(&out);
}

enum outcome wholes_act(const struct invocation *invocation, const struct ask_whole *ask) {
    SCOPED struct buf reply = {0};
    enum outcome outcome = client_fetch(invocation, QUESTION_OF(WHOLE, ask_whole, ask), &reply);
    const struct bytes document = bytes_of_buf(&reply);
    if (outcome == OUTCOME_SUCCESS && invocation->json) outcome = client_document_print(invocation, document, NULL);
    if (outcome == OUTCOME_SUCCESS && !invocation->json) account_print(ask->verb, document);
    if (outcome == OUTCOME_SUCCESS) wholes_missing_note(invocation, document_number(document, "missing"));
    if (outcome == OUTCOME_SUCCESS && document_number(document, "left_count") > 0)
        outcome = command_fail(invocation, OUTCOME_REFUSED, "some parts were left out");
    return outcome;
}
