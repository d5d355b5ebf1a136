/* What `comity alert` does for constituents (node/cmd/sharing/alert_part.h). */
#include "node/apps/victims/cmd/notify_verbs.h"
#include "node/apps/victims/requests.h"
#include "node/base/texts.h"
#include "node/cmd/cli/client.h"
#include "node/cmd/cli/consent.h"
#include "node/cmd/cli/dealing.h"
#include "node/cmd/cli/print.h"
#include "node/cmd/sharing/alert_part.h"

#include <inttypes.h>

static bool takes(const struct invocation *invocation) {
    const char *to = command_value(invocation, "to");
    return command_has(invocation, "corrects") ||
           (to && (text_begins(to, "affected:") || text_begins(to, "sector:") || text_begins(to, "constituent:")));
}

/* A condition that the page and the mail cannot show would bind nobody. */
static enum outcome options_check(const struct invocation *invocation) {
    static const char *const known[] = {"to",      "tlp", "text",      "urgent", "until",   "corrects", "own-source",
                                        "dry-run", "yes", "no-person", "quiet",  "verbose", "kind",     "encoding"};
    const char *kind = command_value(invocation, "kind");
    for (size_t i = 0; i < invocation->given_count; i++) {
        const char *name = invocation->command->options[invocation->given[i].option].name;
        size_t at = 0;
        while (at < countof(known) && strcmp(known[at], name) != 0) at++;
        if (at == countof(known)) return command_usage(invocation, "--%s does not apply to an alert to constituents", name);
    }
    if (command_value_at(invocation, "to", 1))
        return command_usage(invocation, "an alert to constituents has one audience: give --to once");
    return kind && strcmp(kind, "warning") != 0
               ? command_usage(invocation, "an alert to constituents is a warning: leave --kind out")
               : OUTCOME_SUCCESS;
}

static enum err audience_words(struct buf *out, struct bytes document) {
    const uint64_t count = document_number(document, "constituents");
    buf_put_format(out, "%" PRIu64 " constituent%s, %" PRIu64 " without a contact. The mail has %s.\n", count,
                   count == 1 ? "" : "s", document_number(document, "without_contact"),
                   bytes_equal_text(document_string(document, "mail"), "text") ? "the text, and no link" : "only the link");
    constituents_off_words(out, document);
    return buf_result(out);
}

static enum err sent_words(struct buf *out, struct bytes document) {
    print_facts(out, document, "alert: id, label: tlp, until (UTC): until_ms");
    if (document_string(document, "off").size == 0)
        buf_put_text(out, "`comity alert status` shows who was mailed, and who has opened the page.\n");
    constituents_off_words(out, document);
    return buf_result(out);
}

static enum outcome alert_send(const struct invocation *invocation, struct bytes text) {
    struct ask_bulletin ask = {.verb = asked_text("audience"),
                               .to = asked_text(command_value(invocation, "to")),
                               .text = text,
                               .urgent = command_has(invocation, "urgent"),
                               .corrects = asked_text(command_value(invocation, "corrects")),
                               .own_source = asked_text(command_value(invocation, "own-source"))};
    SCOPED struct buf counted = {}, outlook = {};
    enum outcome outcome = options_check(invocation);
    if (outcome == OUTCOME_SUCCESS) outcome = dealing_label(invocation, "tlp", &ask.tlp);
    if (outcome == OUTCOME_SUCCESS) outcome = dealing_moment(invocation, "until", true, &ask.until_ms);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    if (command_has(invocation, "dry-run"))
        return client_print(invocation, QUESTION_OF(CONSTITUENT, ask_bulletin, &ask), audience_words);
    if (consent_wanted(invocation) && ask.corrects.size == 0) {
        outcome = client_fetch(invocation, QUESTION_OF(CONSTITUENT, ask_bulletin, &ask), &counted);
        if (outcome == OUTCOME_SUCCESS && audience_words(&outlook, bytes_of_buf(&counted)) != OK)
            outcome = command_fail(invocation, OUTCOME_INTERNAL, "out of memory");
        if (outcome == OUTCOME_SUCCESS) outcome = consent_ask(invocation, bytes_of_buf(&outlook), "Send?");
    }
    ask.verb = asked_text("alert");
    return outcome == OUTCOME_SUCCESS ? client_print(invocation, QUESTION_OF(CONSTITUENT, ask_bulletin, &ask), sent_words)
                                      : outcome;
}

/* --- status --- */

static enum outcome status(const struct invocation *invocation, struct buf *document) {
    struct ask_bulletins ask = {.id = asked_text(invocation->argument_count > 1 ? invocation->arguments[1] : "")};
    struct document_rows alerts = {}, told = {};
    SCOPED struct buf page = {};
    enum outcome outcome;
    do {
        buf_clear(&page);
        outcome = client_fetch(invocation, QUESTION_OF(CONSTITUENT, ask_bulletins, &ask), &page);
        (void)document_each(bytes_of_buf(&page), "constituents", notify_row_keep, &told);
        ask.from = document_number(bytes_of_buf(&page), "cursor");
    } while (outcome == OUTCOME_SUCCESS && ask.from != 0);
    const struct bytes last = bytes_of_buf(&page);
    (void)document_each(last, "alerts", notify_row_keep, &alerts);
    document_map(document, KEY("mailer", document_string(last, "mailer")), KEY("off", document_string(last, "off")),
                 KEY("alerts", &alerts), KEY_IF(ask.id.size > 0, KEY("constituents", &told)));
    buf_free(&alerts.values);
    buf_free(&told.values);
    return outcome == OUTCOME_SUCCESS && document->failed ? command_fail(invocation, OUTCOME_INTERNAL, "out of memory") : outcome;
}

static void alert_words(void *context, struct bytes alert) {
    struct buf *out = context;
    if (out->size > 0) buf_put_u8(out, '\n');
    print_facts(out, alert, "alert: id, title, to, label: tlp, sent (UTC): sent_ms, until (UTC): until_ms");
    if (!document_flag(alert, "counted")) {
        buf_put_text(out, "This node has not mailed it.\n");
        return;
    }
    buf_put_format(out,
                   "%" PRIu64 " mailed, %" PRIu64 " failed, %" PRIu64 " waiting, %" PRIu64 " without a contact; %" PRIu64
                   " have opened their page\n",
                   document_number(alert, "mailed"), document_number(alert, "failed"), document_number(alert, "waiting"),
                   document_number(alert, "without_contact"), document_number(alert, "opened"));
}

static void status_words(struct buf *out, struct bytes document) {
    if (document_each(document, "alerts", alert_words, out) == 0) return;
    if (document_count(document, "constituents") > 0) buf_put_u8(out, '\n');
    (void)print_table(out, document, "constituents",
                      "constituent: name, mail, mailed (UTC): mailed_ms 16, opened (UTC): opened_ms 16", nullptr);
    if (bytes_equal_text(document_string(document, "mailer"), "elsewhere"))
        buf_put_text(out, "Another node of this agency mails the constituents, and has the counts.\n");
    constituents_off_words(out, document);
}

const struct alert_part alerts_to_constituents = {takes, alert_send, status, status_words};
