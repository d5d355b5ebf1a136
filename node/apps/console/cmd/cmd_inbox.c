/* comity inbox: all that waits for a person, in the order of the console's Inbox, each with its next step. Requests, the
   quarantine and deadlines are matters. News, affected hosts and the problems of `comity status` are asked for beside them. */
#include "node/apps/discussions/cmd/news_words.h"
#include "node/apps/discussions/requests.h"
#include "node/apps/victims/requests.h"
#include "node/cmd/cli/grammar.h"
#include "node/cmd/cli/links_known.h"
#include "node/cmd/cli/matter_list.h"
#include "node/cmd/cli/terminal.h"
#include "node/cmd/operate/status_page.h"
#include "node/formats/json/document.h"

#include <inttypes.h>

#define SHOWN_MAX 5 /* in one section */

enum section { URGENT, NEWS, PARTNERS, OURS, NODE, TAKEN, SECTION_COUNT };

static const char *const titles[] = {"URGENT",       "News",      "From partners",
                                     "Our own work", "This node", "Acknowledged, with a deadline"};

struct inbox {
    struct {
        struct buf lines;
        size_t count, left_out;
    } sections[SECTION_COUNT];
    size_t acknowledged; /* and without a deadline */
    size_t held;
};

static enum section section_of(struct bytes matter) {
    const struct bytes kind = document_string(matter, "kind");
    if (document_number(matter, "acknowledged_ms") > 0) return TAKEN;
    if (document_flag(matter, "urgent")) return URGENT;
    if (grammar_names("request permission alert signature", kind)) return PARTNERS;
    return grammar_names("trust certificate clock agreement delivery problem", kind) ? NODE : OURS;
}

/* The quarantine has a list of its own, so it leaves room for other work. */
static void matter_take(void *context, struct bytes matter) {
    struct inbox *inbox = context;
    const enum section which = section_of(matter);
    auto section = &inbox->sections[which];
    if (which == TAKEN && document_number(matter, "deadline_ms") == 0) {
        inbox->acknowledged++;
        return;
    }
    if (which == OURS && bytes_equal_text(document_string(matter, "kind"), "held") && inbox->held++ > 0) return;
    if (section->count++ < SHOWN_MAX || which == URGENT)
        matter_item(&section->lines, matter, false);
    else
        section->left_out++;
}

static void problem_take(void *context, struct bytes problem) {
    const struct bytes text = document_string(problem, "text");
    struct inbox *inbox = context;
    inbox->sections[NODE].count++;
    buf_put_format(&inbox->sections[NODE].lines, "  * %.*s\n", (int)text.size, (const char *)text.data);
}

static void ours_add(struct inbox *inbox, uint64_t count, const char *what, const char *command) {
    if (count == 0) return;
    inbox->sections[OURS].count++;
    buf_put_format(&inbox->sections[OURS].lines, "  * %s: %" PRIu64 "\n    %s\n", what, count, command);
}

static void news_take(struct inbox *inbox, struct bytes document) {
    auto section = &inbox->sections[NEWS];
    section->count = document_count(document, "news");
    section->left_out = section->count > SHOWN_MAX ? section->count - SHOWN_MAX : 0;
    if (section->count > 0) news_words(&section->lines, document, SHOWN_MAX);
}

static enum err inbox_words(struct buf *out, struct bytes document) {
    struct inbox inbox = {};
    size_t count = 0;
    terminal_page();
    document_each(document, "matters", matter_take, &inbox);
    document_each(document, "problems", problem_take, &inbox);
    news_take(&inbox, document);
    ours_add(&inbox, inbox.held > 1 ? inbox.held - 1 : 0, "further entries in quarantine", "comity held list");
    ours_add(&inbox, document_number(document, "hosts_open"), "affected hosts that are not fixed", "comity notify hosts");
    for (size_t i = 0; i < SECTION_COUNT; i++) count += inbox.sections[i].count;
    if (count == 0) buf_put_text(out, "Nothing waits for you.\n");
    if (count > 0) buf_put_format(out, "%zu %s for you.\n", count, count == 1 ? "thing waits" : "things wait");
    for (size_t i = 0; i < SECTION_COUNT; i++) {
        auto section = &inbox.sections[i];
        if (section->count > 0) {
            buf_put_u8(out, '\n');
            (i == URGENT ? terminal_cell : terminal_heading)(out, titles[i]);
            buf_put_u8(out, '\n');
        }
        buf_put(out, bytes_of_buf(&section->lines));
        if (section->left_out > 0)
            buf_put_format(out, "  * and %zu more: `%s`\n", section->left_out, i == NEWS ? "comity news" : "comity matter");
        if (i == NEWS && section->count > 0 && section->left_out == 0)
            buf_put_text(out, "  When you have read it: comity news read --all\n");
        out->failed |= section->lines.failed;
        buf_free(&section->lines);
    }
    if (!document_flag(document, "hosts_counted")) buf_put_text(out, "\nThe affected hosts are still being counted.\n");
    if (inbox.acknowledged > 0)
        buf_put_format(out, "\nAcknowledged, and still open: %zu. `comity matter` lists all.\n", inbox.acknowledged);
    return buf_result(out);
}

static void problem_add(void *rows, const char *text) { document_row((struct document_rows *)rows, KEY("text", text)); }

static enum err problems_get(struct document_rows *out, const struct invocation *invocation, struct buf *status,
                             struct bytes matters) {
    struct links_known links = {};
    links_ask(&links, invocation, false);
    enum err err = document_merge(status, matters);
    if (err == OK && links.document.size > 0) err = document_merge(status, bytes_of_buf(&links.document));
    if (err == OK) status_problems(bytes_of_buf(status), problem_add, out);
    links_free(&links);
    return err;
}

static enum outcome run(const struct invocation *invocation) {
    SCOPED struct buf document = {}, news = {}, wave = {}, status = {}, more = {};
    struct document_rows problems = {};
    struct client client;
    enum outcome outcome = client_open(&client, invocation);
    if (outcome == OUTCOME_SUCCESS) outcome = matter_list(&client, "", 0, &document);
    if (outcome == OUTCOME_SUCCESS) outcome = client_document(&client, QUESTION(NEWS, ask_verb, asked_text("list")), &news);
    if (outcome == OUTCOME_SUCCESS) outcome = client_document(&client, QUESTION(NOTIFY, ask_notify_wave, asked_text("")), &wave);
    if (outcome == OUTCOME_SUCCESS) outcome = client_document(&client, &(struct link_question){.type = FRAME_ASK_STATUS}, &status);
    client_close(&client);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    const struct bytes hosts = bytes_of_buf(&wave);
    enum err err = problems_get(&problems, invocation, &status, bytes_of_buf(&document));
    document_map(&more, KEY("hosts_counted", document_flag(hosts, "complete")),
                 KEY("hosts_open", document_number(hosts, "open") + document_number(hosts, "back_again")),
                 KEY("problems", &problems));
    buf_free(&problems.values);
    if (err == OK) err = document_merge(&document, bytes_of_buf(&news));
    if (err == OK) err = document_merge(&document, bytes_of_buf(&more));
    return err == OK ? client_document_print(invocation, bytes_of_buf(&document), inbox_words)
                     : command_fail(invocation, OUTCOME_INTERNAL, "%s", err_text(err));
}

static const struct command_option options[] = {
    REASON_OPTION,
    {},
};

static const struct example examples[] = {
    {"See what waits for you", "inbox"},
    {},
};

const struct command cmd_inbox = {
    .name = "inbox",
    .behind = "status",
    .examples = examples,
    .forms = ONE_FORM("", "", .marks = FORM_LOOKS),
    .summary = "show all that waits for you, each with its next step",
    .details =
        "It has the open matters, such as requests, deadlines and the quarantine; your news; the affected hosts that are not\n"
        "fixed; and the problems of this node. What is urgent comes first. The Inbox of the console has the same order.",
    .prints_json = true,
    .options = options,
    .run = run,
};
