#include "node/apps/console/cmd/fact_words.h"

#include "node/apps/console/requests.h"
#include "node/cmd/cli/hint.h"
#include "node/cmd/cli/print.h"
#include "node/cmd/query/search_part.h"
#include "node/cmd/query/search_screen.h"
#include "node/cmd/cli/terminal.h"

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

void recall_words(struct buf *out, struct bytes document) {
    if (document_number(document, "recalled_ms") == 0) return;
    print_safe(out, document_string(document, "recalled_by"));
    buf_put_text(out, " recalled this value ");
    print_when(out, document_number(document, "recalled_ms"));
    buf_put_text(out, ". Take it out of any tool into which it was copied by hand.\n");
}

/* A terminal also gets the reports that have the value, or its recall. */
static enum outcome facts_fetch(struct client *client, struct bytes value, struct buf *document, struct buf *out) {
    SCOPED struct buf reports = {0};
    struct link_end end;
    const struct link_question question = {ASK(DOSSIER, ask_named, asked_text("value"), value), .part = link_document,
                                           .context = &reports};
    if (search_screen_wanted(client->invocation) && link_ask(&client->link, &question, &end) == OK) {
        recall_words(out, bytes_of_buf(&reports));
        document_each(bytes_of_buf(&reports), "dossiers", report_put, out);
    }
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

/* --- search --stdin --recalled --- */

static enum err recalled_take(void *context, const struct frame *frame) {
    const struct bytes row = frame->body;
    if (document_number(row, "recalled_ms") == 0) return OK;
    document_row((struct document_rows *)context, KEY("recalled_by", document_string(row, "recalled_by")),
                 KEY("recalled_ms", document_number(row, "recalled_ms")), KEY("value", document_string(row, "value")));
    return OK;
}

static void recalled_line(void *out, struct bytes row) {
    print_safe(out, document_string(row, "value"));
    buf_put_u8(out, '\t');
    print_safe(out, document_string(row, "recalled_by"));
    buf_put_u8(out, '\t');
    document_cell(out, row, "recalled_ms");
    buf_put_u8(out, '\n');
}

static enum err recalled_words(struct buf *out, struct bytes document) {
    if (terminal_present())
        return print_list(out, document, "recalled", "value, recalled by: recalled_by, when: recalled_ms", nullptr,
                          "No recall of these values is known from the last month. Erased or personal data is never listed.\n");
    document_each(document, "recalled", recalled_line, out);
    return buf_result(out);
}

static enum outcome recalled_print(struct client *client, const struct document_rows *values) {
    struct pack_reader rest = pack_reader_of(bytes_of_buf(&values->values));
    struct document_rows rows = {};
    enum outcome outcome = values->values.failed ? client_lost(client, ERR_MEMORY) : OUTCOME_SUCCESS;
    for (uint32_t left = values->count, count; outcome == OUTCOME_SUCCESS && left > 0; left -= count) {
        const uint8_t *first = rest.cursor.at;
        count = left < DOSSIER_ASKED_MAX ? left : DOSSIER_ASKED_MAX;
        for (uint32_t i = 0; i < count; i++) pack_read_str(&rest);
        const struct ask_texts ask = {{count, bytes_of(first, (size_t)(rest.cursor.at - first))}};
        outcome = client_exchange(client, QUESTION_OF(DOSSIER, ask_texts, &ask), recalled_take, &rows, nullptr);
    }
    const bool none = rows.count == 0;
    outcome = client_rows_print(client->invocation, outcome, "recalled", &rows, recalled_words);
    return outcome == OUTCOME_SUCCESS && none ? OUTCOME_NOT_FOUND : outcome;
}

const struct search_part search_facts = {.facts = facts_print, .recalled = recalled_print};
