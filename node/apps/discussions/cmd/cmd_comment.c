/* comity comment: says something about an object to its author, proposes a value, or accepts a proposal. */
#include "node/apps/discussions/cmd/cmd_comment.h"

#include "node/cmd/cli/command.h"
#include "node/cmd/cli/dealing.h"
#include "node/cmd/cli/ids.h"
#include "node/cmd/cli/print.h"
#include "node/cmd/publish/audience.h"
#include "node/apps/discussions/requests.h"

/* --- writing --- */

static void name_put(void *context, struct bytes value) {
    struct buf *names = context;
    struct pack_reader reader = pack_reader_of(value);
    if (names->size > 0) buf_put_text(names, ", ");
    buf_put(names, pack_read_str(&reader));
}

static void recipient_words(struct buf *out, struct bytes document) {
    SCOPED struct buf names = {0};
    print_facts(out, document, "comment: id, label: tlp, to, passed on to us by: via");
    if (document_string(document, "to").size == 0) buf_put_text(out, "It stays within this agency.\n");
    if (document_string(document, "alone_rule").size > 0) {
        buf_put_text(out, "It goes to no other reader.\n");
        print_facts(out, document, "refused for: alone_agency, because: alone_reason, rule: alone_rule");
    } else if (document_each(document, "readers", name_put, &names) > 0) {
        print_text(out, "for its readers among", bytes_of_buf(&names));
        if (document_number(document, "unpinned") > 0) print_facts(out, document, "members left out as not trusted here: unpinned");
        buf_put_text(out, "They learn this agency's name with it.\n");
    }
}

static enum err sent_words(struct buf *out, struct bytes document) {
    const struct bytes unblocked = document_string(document, "unblocked");
    const bool others = document_number(document, "still_reported") > 0;
    recipient_words(out, document);
    if (unblocked.size > 0) {
        print_facts(out, document, "called harmless: harmless");
        buf_put_format(out, "This agency no longer blocks it%s. To take the objection back: comity recall %.*s\n",
                       others ? ", but still the indicator's other values" : "", (int)unblocked.size, (const char *)unblocked.data);
    } else if (others) {
        buf_put_text(out, "This lifts no block here. To call a value harmless, object with --harmless VALUE.\n");
    }
    return buf_result(out);
}

static enum err plan_words(struct buf *out, struct bytes document) {
    recipient_words(out, document);
    if (document_string(document, "to").size > 0) buf_put_text(out, "That agency would learn that this one has read the object.\n");
    buf_put_text(out, "Nothing was sent.\n");
    return buf_result(out);
}

static enum outcome plan_print(const struct invocation *invocation, struct bytes document) {
    const struct bytes refused = document_string(document, "refused");
    if (refused.size == 0) return client_document_print(invocation, document, plan_words);
    return command_fail(invocation, OUTCOME_REFUSED, "%.*s", (int)refused.size, (const char *)refused.data);
}

enum outcome comment_write_run(const struct invocation *invocation, bool disputes) {
    const bool plans = command_has(invocation, "dry-run"), keeps = command_has(invocation, "keep-blocking");
    const char *harmless = command_value(invocation, "harmless"), *typed = disputes ? ids_value_typed(invocation, 1) : NULL;
    const struct ask_comment ask = {.verb = asked_text(plans ? "plan" : "add"),
                                    .id = asked_text(invocation->arguments[1]),
                                    .author = asked_text(command_value(invocation, "from")),
                                    .text = asked_text(command_value(invocation, "text")),
                                    .value = asked_text(command_value(invocation, "value")),
                                    .own_source = asked_text(command_value(invocation, "own-source")),
                                    .disputes = disputes,
                                    .inside = command_has(invocation, "internal"),
                                    .readers = command_has(invocation, "readers"),
                                    .unblock = command_has(invocation, "unblock") || (typed && !harmless),
                                    .harmless = asked_text(harmless ? harmless : typed),
                                    .keeps = keeps};
    SCOPED struct buf document = {0};
    if (keeps && (harmless || command_has(invocation, "unblock")))
        return command_usage(invocation, "--keep-blocking contradicts --harmless and --unblock");
    if (!plans && (ask.text.size == 0 || !pack_utf8_valid(ask.text)))
        return command_usage(invocation, "give the comment with --text TEXT, in UTF-8");
    if (strcmp(invocation->arguments[0], "propose") == 0 && ask.value.size == 0)
        return command_usage(invocation, "give the value with --value VALUE");
    if (!plans) return client_print(invocation, QUESTION_OF(COMMENT, ask_comment, &ask), sent_words);
    enum outcome outcome = client_fetch(invocation, QUESTION_OF(COMMENT, ask_comment, &ask), &document);
    if (outcome == OUTCOME_SUCCESS) outcome = plan_print(invocation, bytes_of_buf(&document));
    return outcome;
}

enum outcome comment_harmless_keep(const struct invocation *invocation, const char *value) {
    const struct ask_comment ask = {.verb = asked_text("add"),
                                    .id = asked_text(invocation->arguments[0]),
                                    .author = asked_text(command_value(invocation, "from")),
                                    .text = asked_text("A false positive."),
                                    .harmless = asked_text(value),
                                    .disputes = true,
                                    .inside = true};
    SCOPED struct buf document = {0};
    enum outcome outcome = client_fetch(invocation, QUESTION_OF(COMMENT, ask_comment, &ask), &document);
    if (outcome == OUTCOME_SUCCESS && !invocation->json)
        outcome = client_document_print(invocation, bytes_of_buf(&document), sent_words);
    return outcome;
}

static enum outcome write_run(const struct invocation *invocation) {
    return comment_write_run(invocation, strcmp(invocation->arguments[0], "dispute") == 0);
}

/* --- reading --- */

static const char *fate_words(struct bytes fate) {
    static const char *const words[][2] = {
        {"passed", "It went to the object's readers.\n"},
        {"waits", "It is meant for the object's readers, and waits for the author's node to pass it on.\n"},
        {"closed", "It was not passed on: the author keeps the comments on this publication to itself.\n"},
        {"earlier", "It was not passed on: the object is part of a list, or was published with an earlier release.\n"},
        {"held", "It was not passed on: no other reader may have it, or the author's node has no room.\n"},
    };
    for (size_t i = 0; i < countof(words); i++)
        if (bytes_equal_text(fate, words[i][0])) return words[i][1];
    return "";
}

static void row_words(void *out, struct bytes row) {
    const bool disputes = bytes_equal_text(document_string(row, "kind"), "dispute"), earlier = document_flag(row, "earlier");
    print_facts(out, row, "comment: id, time (UTC): time_ms, from: agency, by, to, label: tlp, replies to: replies_to");
    /* After the correction, the title is the proposed value. */
    if (!disputes || !document_flag(row, "accepted")) print_fact(out, disputes && !earlier ? "disputes" : "about", row, "title");
    print_facts(out, row, "proposes: value, text");
    buf_put_text(out, fate_words(document_string(row, "readers")));
    if (earlier) buf_put_text(out, "It was written before the object was corrected.\n");
    if (document_flag(row, "accepted")) buf_put_text(out, "The proposal is accepted.\n");
    if (document_flag(row, "may_accept"))
        buf_put_text(out, "`comity comment accept` with this comment's id publishes the value.\n");
    buf_put_u8(out, '\n');
}

static enum err list_words(struct buf *out, struct bytes document) {
    if (document_flag(document, "more")) buf_put_text(out, "Earlier comments are left out: `comity feed` has all.\n\n");
    if (document_each(document, "comments", row_words, out) == 0) buf_put_text(out, "There is no comment.\n");
    return buf_result(out);
}

static enum outcome list_run(const struct invocation *invocation) {
    const struct ask_comments ask = {asked_text(invocation->arguments[1]), asked_text(command_value(invocation, "from")), {0}};
    return client_print(invocation, QUESTION_OF(COMMENT, ask_comments, &ask), list_words);
}

static enum err closed_words(struct buf *out, struct bytes document) {
    (void)document;
    buf_put_text(out, "No further comment on this publication is passed on to its readers.\n");
    return buf_result(out);
}

static enum outcome close_run(const struct invocation *invocation) {
    return client_print(invocation, QUESTION(COMMENT, ask_named, asked_text("close"), asked_text(invocation->arguments[1])),
                        closed_words);
}

static enum err accepted_words(struct buf *out, struct bytes document) {
    const bool added = document_string(document, "added").size > 0;
    print_facts(out, document, added ? "added, object, to" : "corrected: object");
    (void)print_table(out, document, "recipients", "recipient: agency, gets, note", NULL);
    return buf_result(out);
}

static enum outcome accept_run(const struct invocation *invocation) {
    const struct ask_comment_accept ask = {asked_text(invocation->arguments[1]), asked_text(command_value(invocation, "from")),
                                           asked_text(command_value(invocation, "reason")),
                                           asked_text(command_value(invocation, "own-source"))};
    return client_print(invocation, QUESTION_OF(COMMENT, ask_comment_accept, &ask), accepted_words);
}

static const struct command_form forms[] = {
    {"list", "OBJECT-ID|REQUEST-ID", "", list_run, .marks = FORM_LOOKS, .means = "show"},
    {"add", "OBJECT-ID|REQUEST-ID", "--text TEXT [--readers|--internal]", write_run},
    {"propose", "OBJECT-ID", "--value VALUE --text TEXT", write_run},
    {"dispute", "OBJECT-ID", "[--value VALUE] --text TEXT", write_run},
    {"accept", "OBJECT-ID", "", accept_run},
    {"close", "OBJECT-ID", "", close_run},
    {0},
};

static const struct command_option options[] = {
    {"text", "TEXT", "your words", "add, propose, dispute"},
    {"value", "VALUE", "the value to add, or the right one", "propose, dispute"},
    {"readers", NULL, "also for the other readers of a group's object, who learn this agency's name", "add, propose, dispute"},
    HARMLESS_OPTIONS("dispute"),
    {"internal", NULL, "keep it within this agency", "add, propose, dispute"},
    {"dry-run", NULL, "only say who would get it", "add, propose, dispute"},
    OWN_SOURCE_OPTION("add, propose, dispute, accept"),
    {"reason", "TEXT", "why you look, for the ledger; or what was wrong, for the recipients", "list, accept"},
    {"from", "NAME", "the author, if several agencies have an object with that id"},
    EXCEPTION_OPTION,
    {0},
};

static const struct example examples[] = {
    {"Tell the author that an indicator has a typing error",
     "comment dispute botnet.example --value botnet-c2.example --text 'Our sample calls this name'"},
    {"Leave a comment for your colleagues", "comment add botnet.example --internal --text 'See ticket 17'"},
    {"Read the comments on an object", "comment list botnet.example"},
    {},
};

const struct command cmd_comment = {
    .name = "comment",
    .behind = "alert",
    .examples = examples,
    .forms = forms,
    .summary = "comment on an object, alert or request; propose a value or a correction; accept a proposal",
    .details =
        "A comment goes to the object's author alone, who learns from it that this agency has read the object. To reply to a\n"
        "comment, give its id. It has the label and restrictions of its object, and this node recalls it when the object ends.\n"
        "`propose` offers a further value for a report or publication. `dispute` says that an object is wrong, and may give the\n"
        "right value; `comity objection --help` says what that unblocks. Neither blocks anything. `accept` takes the comment's "
        "id,\n"
        "and sends the value to all the object's recipients, who do not learn who proposed it.\n"
        "`list` of a report includes the comments on its parts.\n"
        "With --readers the author's node passes the comment on to the members that have the object, unless this agency's policy\n"
        "refuses one member. `list` says whether it did. An author says no with `close`, and `comity recall` takes a comment back.",
    .prints_json = true,
    .options = options,
    .options_of_verbs = true,
};
