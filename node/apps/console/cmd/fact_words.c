#include "node/apps/console/cmd/fact_words.h"

#include "node/apps/console/requests.h"
#include "node/cmd/cli/hint.h"
#include "node/cmd/cli/print.h"
#include "node/cmd/query/search_part.h"
#include "node/cmd/query/search_screen.h"

void fact_words(struct buf *out, struct bytes document) {
    print_table(out, document, "constituents", "constituent: name, sector, contact", NULL);
    print_table(out, document, "findings",
                "finding: type, problem, port, state, seen: seen_ms, from: agency, to, tlp, notification", NULL);
    print_table(out, document, "tags", "private tag: tag, on: subject, tlp, by, written: time_ms", NULL);
    if (document_flag(document, "facts_cut"))
        buf_put_text(out, "there may be more: `comity notify rows --about VALUE`, `comity case find VALUE`\n");
}

size_t fact_count(struct bytes document) {
    return document_count(document, "constituents") + document_count(document, "findings") + document_count(document, "tags");
}

static void report_put(void *out, struct bytes dossier) {
    buf_put_text(out, "It belongs to \"");
    print_safe(out, document_string(dossier, "title"));
    buf_put_text(out, "\": comity show ");
    hint_word(out, document_string(dossier, "id"));
    buf_put_u8(out, '\n');
}

/* A terminal also gets the reports that have the value. */
static enum outcome facts_fetch(struct client *client, struct bytes value, struct buf *document, struct buf *out) {
    SCOPED struct buf reports = {0};
    struct link_end end;
    const struct link_question question = {ASK(DOSSIER, ask_named, asked_text("value"), value), .part = link_document,
                                           .context = &reports};
    if (search_screen_wanted(client->invocation) && link_ask(&client->link, &question, &end) == OK)
        document_each(bytes_of_buf(&reports), "dossiers", report_put, out);
    return client_document(client, QUESTION(KNOWN, ask_known_value, value), document);
}

/* A victim is no attacker, so it is no find. */
static enum outcome facts_print(struct client *client, struct bytes value) {
    SCOPED struct buf document = {0}, out = {0};
    const enum outcome outcome = facts_fetch(client, value, &document, &out);
    if (outcome == OUTCOME_SUCCESS && !client->invocation->json) {
        fact_words(&out, bytes_of_buf(&document));
        command_print_buf(&out);
    } else if (outcome == OUTCOME_SUCCESS && fact_count(bytes_of_buf(&document)) > 0) {
        command_fail(client->invocation, outcome, "note: it also has findings, a constituent or tags: `comity show VALUE --json`");
    }
    return outcome;
}

const struct search_part search_facts = {.facts = facts_print};
