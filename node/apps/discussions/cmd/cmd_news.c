/* comity news: what this agency has been waiting for, until this login has read it. */
#include "node/apps/discussions/cmd/news_words.h"
#include "node/cmd/cli/command.h"
#include "node/cmd/cli/shown_rows.h"
#include "node/cmd/cli/dealing.h"
#include "node/cmd/cli/print.h"
#include "node/apps/discussions/requests.h"
#include "node/cmd/cli/terminal.h"

static void row_words(void *out, struct bytes row) {
    print_facts(out, row,
                "news: id, time (UTC): time_ms, from: agency, kind, label: tlp, about: title, type, case, group, value, text");
    /* The title of an exploited flaw has that count. */
    if (document_number(row, "further") > 0 && !bytes_equal_text(document_string(row, "kind"), "exploited"))
        print_fact(out, "and others", row, "further");
    print_facts(out, row, document_string(row, "comment").size > 0 ? "comment, request" : "object: about, request");
    buf_put_u8(out, '\n');
}

static enum err end_words(struct buf *out, struct bytes document) {
    if (document_count(document, "news") == 0)
        buf_put_text(out, "There is no news.\n");
    else
        buf_put_format(out, "%s`comity news read --all` marks %s as read.\n",
                       document_flag(document, "more") ? "There is more. " : "",
                       document_count(document, "news") == 1 ? "it" : "these");
    return buf_result(out);
}

static enum err list_words(struct buf *out, struct bytes document) {
    document_each(document, "news", row_words, out);
    return end_words(out, document);
}

static enum err screen_words(struct buf *out, struct bytes document) {
    news_words(out, document, SIZE_MAX);
    return end_words(out, document);
}

static enum outcome list_run(const struct invocation *invocation) {
    const bool brief = terminal_present() && !command_shown(invocation) && !command_has(invocation, "details");
    terminal_page();
    return shown_rows_ask(invocation, QUESTION(NEWS, ask_verb, asked_text("list")),
                          &(struct shown_list){"news", "id", brief ? screen_words : list_words});
}

static enum err read_words(struct buf *out, struct bytes document) {
    buf_put_format(out, "Marked as read: %llu.\n", (unsigned long long)document_number(document, "read"));
    if (document_flag(document, "more")) buf_put_text(out, "There is older news: `comity news` shows it.\n");
    return buf_result(out);
}

static enum outcome read_run(const struct invocation *invocation) {
    struct ask_news_read ask = {.all = command_has(invocation, "all")};
    struct buf ids = {0}, document = {0};
    if (ask.all == (invocation->argument_count > 1))
        return command_usage(invocation, "give the ids from `comity news --details`, or --all");
    for (size_t i = 1; i < invocation->argument_count; i++, ask.ids.count++)
        pack_write_str(&ids, asked_text(invocation->arguments[i]));
    ask.ids.values = bytes_of_buf(&ids);
    enum outcome outcome = client_fetch(invocation, QUESTION_OF(NEWS, ask_news_read, &ask), &document);
    if (outcome == OUTCOME_SUCCESS && !ask.all && document_number(bytes_of_buf(&document), "read") == 0)
        outcome = command_fail(invocation, OUTCOME_NOT_FOUND, "no unread news has that id: `comity news` shows them");
    if (outcome == OUTCOME_SUCCESS) outcome = client_document_print(invocation, bytes_of_buf(&document), read_words);
    buf_free(&ids);
    buf_free(&document);
    return outcome;
}

static const struct command_form forms[] = {
    {"list", "", "", list_run, .marks = FORM_LOOKS},
    {"show", "ID", "", list_run, .marks = FORM_LOOKS},
    {"read", "ID...", "", read_run},
    {"read", "", "--all", read_run},
    {0},
};

static const struct command_option options[] = {
    {"all", NULL, "all that `list` shows", "read"},
    {"details", NULL, "at a terminal, show all facts of each item, with the id that `read` takes", "list"},
    {"reason", "TEXT", "why you look at the list; the ledger records it"},
    {0},
};

static const struct example examples[] = {
    {"List the answers and comments that you have not read", "news"},
    {"Mark them as read", "news read --all"},
    {},
};

const struct command cmd_news = {
    .name = "news",
    .behind = "objection",
    .examples = examples,
    .forms = forms,
    .summary = "list the answers, reports, recalls, corrections, comments and tasks that you have not read",
    .details =
        "News is what has happened to things that this agency has filed, asked, commented on or been sent; `comity matter` lists\n"
        "what it owes. Each login and each user of the console has news of their own, for 90 days at most.\n"
        "News does not change `comity status` or an exit code.",
    .prints_json = true,
    .options = options,
    .options_of_verbs = true,
};
