#include "node/cmd/publish/recall_screen.h"

#include "node/base/log.h"
#include "node/cmd/cli/hint.h"
#include "node/cmd/cli/links_known.h"
#include "node/cmd/cli/print.h"
#include "node/control/requests_publish.h"
#include "node/base/moment.h"
#include "node/formats/stix/title.h"
#include "node/formats/values/stixid.h"

#include <inttypes.h>

struct recall_page {
    struct buf out;
    struct bytes document, own; /* the node's answer, and this agency's name */
    struct buf worst;           /* for each agency, its worst receipt as a struct bytes */
    uint64_t block;             /* whose receipts count */
    bool every_block;
    bool details; /* the receipt of each node is shown */
    struct links_known links;
};

static bool is(struct bytes receipt, const char *state) { return bytes_equal_text(document_string(receipt, "state"), state); }

/* 0: the recipient has no copy. */
static int rank_of(struct bytes receipt) {
    return is(receipt, "erased") || is(receipt, "guest: never fetched") ? 0
           : is(receipt, "withdrawn")                                   ? 1
           : is(receipt, "not reached")                                 ? 3
                                                                        : 2;
}

static struct bytes *worst_at(const struct recall_page *page, size_t index) {
    return index < page->worst.size / sizeof(struct bytes) ? (struct bytes *)(void *)page->worst.data + index : nullptr;
}

static void receipt_take(void *context, struct bytes receipt) {
    struct recall_page *page = context;
    const struct bytes agency = document_string(receipt, "agency");
    if (!page->every_block && document_number(receipt, "block") != page->block) return;
    if (rank_of(receipt) == 0 && bytes_equal(agency, page->own)) return;
    struct bytes *worst;
    for (size_t i = 0; (worst = worst_at(page, i)) && !bytes_equal(document_string(*worst, "agency"), agency);) i++;
    if (!worst)
        buf_put_raw(&page->worst, &receipt, sizeof receipt);
    else if (rank_of(receipt) > rank_of(*worst) ||
             (rank_of(*worst) == 0 && document_number(receipt, "erased_ms") > document_number(*worst, "erased_ms")))
        *worst = receipt;
}

static void receipts_take(struct recall_page *page, uint64_t block) {
    buf_clear(&page->worst);
    page->block = block;
    document_each(page->document, "receipts", receipt_take, page);
    page->out.failed |= page->worst.failed;
}

static struct bytes name_of(const struct recall_page *page, struct bytes receipt) {
    const struct bytes agency = document_string(receipt, "agency");
    return bytes_equal(agency, page->own) ? bytes_of_text("this agency") : agency;
}

static void when_and_why(struct buf *out, struct bytes recall, const char *time_key) {
    if (document_number(recall, time_key) > 0) buf_put_u8(out, ' ');
    if (document_number(recall, time_key) > 0) print_when(out, document_number(recall, time_key));
    if (document_string(recall, "reason").size == 0) return;
    buf_put_text(out, " (\"");
    print_safe(out, document_string(recall, "reason"));
    buf_put_text(out, "\")");
}

/* --- one recall --- */

static void row_add(const struct recall_page *page, struct document_rows *rows, struct bytes receipt) {
    const struct bytes agency = document_string(receipt, "agency");
    const char *state = is(receipt, "not reached") ? "waiting" : is(receipt, "withdrawn") ? "hidden, not yet erased" : nullptr;
    char why[LINKS_WHY_BYTES] = "";
    if (rank_of(receipt) == 0 || links_of(&page->links, agency, why) != LINKS_MISSING) why[0] = 0;
    document_row(rows, KEY("agency", name_of(page, receipt)),
                 KEY("state", state ? bytes_of_text(state) : document_string(receipt, "state")),
                 KEY("since_ms", document_number(receipt, is(receipt, "erased") ? "erased_ms" : "withdrawn_ms")),
                 KEY("through", document_string(receipt, "through")), KEY("why", why));
}

static void node_put(void *context, struct bytes receipt) {
    char hidden[MOMENT_TEXT_BYTES] = "", erased[MOMENT_TEXT_BYTES] = "";
    if (document_number(receipt, "withdrawn_ms") > 0) moment_text(hidden, document_number(receipt, "withdrawn_ms"));
    if (document_number(receipt, "erased_ms") > 0) moment_text(erased, document_number(receipt, "erased_ms"));
    struct recall_page *page = context;
    struct buf *out = &page->out;
    if (!page->details || (!page->every_block && document_number(receipt, "block") != page->block)) return;
    buf_put_u8(out, '\n');
    print_text(out, "recipient", name_of(page, receipt));
    print_facts(out, receipt, "node, state, through");
    if (document_number(receipt, "objects") > 0) print_fact(out, "objects", receipt, "objects");
    print_text(out, "hidden", bytes_of_text(hidden));
    print_text(out, "erased", bytes_of_text(erased));
}

static void one_put(struct recall_page *page, const char *name) {
    struct buf *out = &page->out;
    struct document_rows rows = {};
    SCOPED struct buf table = {};
    size_t recipients = 0, rid = 0;
    page->every_block = true;
    receipts_take(page, 0);
    for (const struct bytes *worst; (worst = worst_at(page, rows.count));) {
        recipients += !bytes_equal(document_string(*worst, "agency"), page->own);
        rid += rank_of(*worst) == 0;
        row_add(page, &rows, *worst);
    }
    print_safe(out, bytes_of_text(name));
    buf_put_text(out, ", recalled");
    when_and_why(out, page->document, "since_ms");
    if (recipients > 0) buf_put_format(out, ": %zu of %zu recipient%s erased it", rid, recipients, recipients == 1 ? "" : "s");
    buf_put_text(out, document_flag(page->document, "complete") ? ". The recall is complete.\n" : ". It is NOT complete.\n");
    document_map(&table, KEY("rows", &rows));
    print_table(out, bytes_of_buf(&table), "rows", "recipient: agency, state, since: since_ms, through, why", nullptr);
    print_fact(out, "also", page->document, "oneway");
    if (document_number(page->document, "unconfirmed") > 0)
        buf_put_text(out, "A recipient that cannot answer may still have it. Ask its operators.\n");
    document_each(page->document, "receipts", node_put, page);
    out->failed |= table.failed;
    buf_free(&rows.values);
}

/* --- the open ones --- */

static void awaited_put(struct recall_page *page, uint64_t block) {
    struct name_list names = {};
    receipts_take(page, block);
    const struct bytes *worst;
    for (size_t i = 0; (worst = worst_at(page, i)); i++) {
        char safe[256];
        log_escape(safe, sizeof safe, name_of(page, *worst));
        if (rank_of(*worst) > 0) name_list_add(&names, safe);
    }
    buf_put_format(&page->out, ": waits for %s\n", names.count > 0 ? names.text : "a receipt");
}

static void open_put(void *context, struct bytes recall) {
    struct recall_page *page = context;
    const struct bytes type = stixid_type(document_string(recall, "id"));
    buf_put_text(&page->out, "  * ");
    print_safe(&page->out, bytes_of_text(type.size > 0 ? title_of_type(&(struct title){""}, type) : "Objects"));
    buf_put_text(&page->out, ", recalled");
    when_and_why(&page->out, recall, "recalled_ms");
    awaited_put(page, document_number(recall, "block"));
    if (document_string(recall, "id").size > 0) {
        buf_put_text(&page->out, "    comity recall status ");
        hint_word(&page->out, document_string(recall, "id"));
        buf_put_u8(&page->out, '\n');
    }
    document_each(page->document, "receipts", node_put, page);
    if (page->details) buf_put_u8(&page->out, '\n');
}

static void own_node_put(void *out, struct bytes receipt) {
    const struct bytes node = document_string(receipt, "node");
    if (document_number(receipt, "block") != 0 || node.size < 8) return;
    buf_put_format(out, "  * this agency's node %.8s: ", (const char *)node.data);
    print_safe(out, document_string(receipt, "state"));
    buf_put_u8(out, '\n');
}

static void all_put(struct recall_page *page) {
    buf_put_text(&page->out, document_flag(page->document, "complete") ? "No recall waits for a recipient.\n" : "Open recalls:\n");
    document_each(page->document, "recalls", open_put, page);
    document_each(page->document, "receipts", own_node_put, &page->out);
    if (document_count(page->document, "recalls") > 0)
        buf_put_text(&page->out, "Their values and titles are erased here too, but you can ask by a value:\n"
                                 "    comity recall status VALUE\n");
}

enum outcome recall_screen(const struct invocation *invocation, const char *asked, const char *name) {
    SCOPED struct buf document = {}, status = {};
    enum outcome outcome = client_fetch(invocation, QUESTION(RECALL_STATUS, ask_name, asked_text(asked)), &document);
    if (outcome == OUTCOME_SUCCESS) outcome = client_fetch(invocation, &(struct link_question){.type = FRAME_ASK_STATUS}, &status);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    struct recall_page page = {.document = bytes_of_buf(&document), .own = document_string(bytes_of_buf(&status), "agency")};
    page.details = command_has(invocation, "details");
    links_ask(&page.links, invocation, true);
    if (*name)
        one_put(&page, name);
    else
        all_put(&page);
    command_print_buf(&page.out);
    links_free(&page.links);
    buf_free(&page.worst);
    buf_free(&page.out);
    return OUTCOME_SUCCESS;
}
