/* comity topic: a group's threads that are about no object. */
#include "node/cmd/cli/file_parts.h"
#include "node/cmd/cli/command.h"
#include "node/cmd/cli/dealing.h"
#include "node/cmd/cli/print.h"
#include "node/cmd/publish/audience.h"
#include "node/cmd/publish/marking_options.h"
#include "node/cmd/sharing/attachments.h"
#include "node/apps/discussions/requests.h"
#include "node/formats/stix/comment.h"

#include <stdio.h>

/* --- reading --- */

static enum err list_words(struct buf *out, struct bytes document) {
    const enum err err =
        print_list(out, document, "topics", "id, unread, replies, last (UTC): last_ms, label: tlp, from: agency, title", NULL,
                   "The group has no topic.\n");
    if (document_flag(document, "more")) buf_put_text(out, "Older topics are left out: `comity search` finds their words.\n");
    return err;
}

static enum outcome list_run(const struct invocation *invocation) {
    return client_print(invocation, QUESTION(COMMENT, ask_topics, asked_text(invocation->arguments[1])), list_words);
}

static void post_words(void *out, struct bytes row) {
    print_facts(out, row, "post: id, time (UTC): time_ms, from: agency, by, text, files");
    if (!bytes_equal_text(document_string(row, "readers"), "passed"))
        buf_put_text(out, document_string(row, "to").size > 0 ? "It went to one agency only.\n" : "It stays within this agency.\n");
    if (document_count(row, "files") > 0) buf_put_text(out, "`comity get ID --out FILE` saves a file.\n");
    buf_put_u8(out, '\n');
}

static enum err show_words(struct buf *out, struct bytes document) {
    print_facts(out, document, "topic: title, group, label: tlp");
    buf_put_text(out, document_flag(document, "more") ? "Earlier posts are left out: `comity feed` has all.\n\n" : "\n");
    document_each(document, "comments", post_words, out);
    return buf_result(out);
}

static enum outcome show_run(const struct invocation *invocation) {
    const struct ask_comments ask = {asked_text(invocation->arguments[1]), dealing_value(invocation, "from"), {0}};
    SCOPED struct buf document = {0}, ids = {0}, unused = {0};
    enum outcome outcome = client_fetch(invocation, QUESTION_OF(COMMENT, ask_comments, &ask), &document);
    const struct bytes topic = document_string(bytes_of_buf(&document), "topic");
    if (outcome == OUTCOME_SUCCESS && topic.size == 0)
        outcome = command_fail(invocation, OUTCOME_REFUSED, "that is no topic: `comity comment list` shows the comments on it");
    if (outcome == OUTCOME_SUCCESS) outcome = client_document_print(invocation, bytes_of_buf(&document), show_words);
    pack_write_str(&ids, topic);
    if (outcome == OUTCOME_SUCCESS)
        outcome = client_fetch(invocation, QUESTION(NEWS, ask_news_read, false, {1, bytes_of_buf(&ids)}), &unused);
    return outcome;
}

/* --- writing --- */

static void left_out_words(void *out, struct bytes row) { print_facts(out, row, "LEFT OUT: agency, because: reason, rule"); }

static enum err posted_words(struct buf *out, struct bytes document) {
    print_facts(out, document, "topic, post: id, label: tlp, to");
    document_each(document, "left_out", left_out_words, out);
    return buf_result(out);
}

/* The node holds a post with files back until it has accepted them all. */
static enum outcome post(const struct invocation *invocation, const struct link_question *question, struct attachments *files) {
    SCOPED struct buf document = {0};
    char to[2 * ITEM_ID_BYTES_MAX];
    enum tlp tlp = TLP_NONE;
    enum outcome outcome = client_fetch(invocation, question, &document);
    const struct bytes sent = bytes_of_buf(&document), files_to = document_string(sent, "files_to");
    if (outcome == OUTCOME_SUCCESS && files_to.size > 0 && tlp_parse(&tlp, document_string(sent, "tlp"))) {
        snprintf(to, sizeof to, "%.*s", (int)files_to.size, (const char *)files_to.data);
        outcome = attachments_send(invocation, files, to, tlp, sent);
        if (outcome != OUTCOME_SUCCESS) command_fail(invocation, outcome, "nothing was sent");
    }
    if (outcome == OUTCOME_SUCCESS) outcome = client_document_print(invocation, sent, posted_words);
    return outcome;
}

static enum outcome words_check(const struct invocation *invocation) {
    const struct bytes text = dealing_value(invocation, "text");
    if (text.size > 0 && pack_utf8_valid(text) && pack_utf8_valid(dealing_value(invocation, "title"))) return OUTCOME_SUCCESS;
    return command_usage(invocation, "give your words with --text TEXT, in UTF-8");
}

static enum outcome start_run(const struct invocation *invocation) {
    struct ask_topic_start ask = {.group = asked_text(invocation->arguments[1]),
                                  .title = dealing_value(invocation, "title"),
                                  .text = dealing_value(invocation, "text"),
                                  .own_source = dealing_value(invocation, "own-source")};
    struct attachments files = {0};
    SCOPED struct buf encoded = {0};
    struct marks marks;
    enum outcome outcome = words_check(invocation);
    if (outcome == OUTCOME_SUCCESS) outcome = dealing_label(invocation, "tlp", &ask.tlp);
    if (outcome == OUTCOME_SUCCESS) outcome = marking_options(invocation, &marks);
    if (outcome == OUTCOME_SUCCESS && !marks_empty(&marks) && marks_write(&encoded, &marks) != OK)
        outcome = command_fail(invocation, OUTCOME_INTERNAL, "%s", err_text(ERR_MEMORY));
    if (outcome == OUTCOME_SUCCESS) outcome = attachments_read(invocation, &files);
    ask.marks = bytes_of_buf(&encoded);
    ask.files = attachments_ids(&files);
    if (outcome == OUTCOME_SUCCESS) outcome = post(invocation, QUESTION_OF(COMMENT, ask_topic_start, &ask), &files);
    attachments_free(&files);
    return outcome;
}

static enum outcome reply_run(const struct invocation *invocation) {
    struct attachments files = {0};
    enum outcome outcome = words_check(invocation);
    if (outcome == OUTCOME_SUCCESS) outcome = attachments_read(invocation, &files);
    const struct ask_topic_reply ask = {asked_text(invocation->arguments[1]),    dealing_value(invocation, "from"),
                                        dealing_value(invocation, "text"),       attachments_ids(&files),
                                        dealing_value(invocation, "own-source"), {0}};
    if (outcome == OUTCOME_SUCCESS) outcome = post(invocation, QUESTION_OF(COMMENT, ask_topic_reply, &ask), &files);
    attachments_free(&files);
    return outcome;
}

static const struct command_form forms[] = {
    {"list", "GROUP", "", list_run, .marks = FORM_LOOKS},
    {"show", "OBJECT-ID", "", show_run, .marks = FORM_LOOKS},
    {"start", "GROUP", "--title TEXT --text TEXT --tlp LABEL", start_run},
    {"reply", "OBJECT-ID", "--text TEXT", reply_run},
    {0},
};

static const struct command_option options[] = {
    {"title", "TEXT", "what the topic is about, in one line", "start"},
    {"text", "TEXT", "your words", "start, reply"},
    {"tlp", "LABEL", "the TLP label of the topic and of all replies", "start"},
    {"attach", "FILE", "a file that goes to the group with the post, and ends with it; may be repeated", "start, reply"},
    FILE_UNREAD_OPTION("start, reply"),
    {"pap", "LABEL", "PAP:CLEAR, GREEN, AMBER or RED: which actions are permitted", "start"},
    {"purpose", "NAMES", "purposes, comma-separated; by default as the members' agreements demand", "start"},
    {"legal-basis", "TEXT", "the legal basis", "start"},
    {"retain-until", "TIME", "no agency keeps the topic after this time; by default as the agreements demand", "start"},
    {"personal", NULL, "the topic has personal data; purpose, legal basis and retention are required", "start"},
    {"police-data", NULL, "the topic has police data: the same is required, and only police may receive it", "start"},
    OWN_SOURCE_OPTION("start, reply"),
    {"reason", "TEXT", "why you look, for the ledger", "list, show"},
    {"from", "NAME", "who started it, if several agencies have an object with that id", "show, reply"},
    {0},
};

static const struct example examples[] = {
    {"Start a topic in a group", "topic start nightfall --title 'Phishing against ports' --text 'Who else sees it?' --tlp amber"},
    {"List a group's topics, unread first", "topic list nightfall"},
    {},
};

const struct command cmd_topic = {
    .name = "topic",
    .behind = "comment",
    .examples = examples,
    .forms = forms,
    .summary = "start, read and reply to a group's topics",
    .details =
        "A topic is a title and a thread that all members of a group read. Each post is an object that is published to the group,\n"
        "with the topic's label and restrictions. `list` puts the topics with unread posts first, and `show` marks one as read.\n"
        "`comity recall` takes a post back; with the first post the whole topic ends. A hidden group has no topics.\n"
        "In a group that you follow, a member that your policy excludes is left out and named.\n"
        "A file is refused if its name or text has a stricter marking than the topic, or a restricted value. Its text is what\n"
        "`comity extract` can read.",
    .prints_json = true,
    .options = options,
    .options_of_verbs = true,
};
