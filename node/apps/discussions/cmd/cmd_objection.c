/* comity objection: tells an author that an object is wrong, and answers such objections and proposals. */
#include "node/cmd/cli/command.h"
#include "node/cmd/cli/dealing.h"
#include "node/cmd/cli/print.h"
#include "node/cmd/publish/audience.h"
#include "node/apps/discussions/cmd/cmd_comment.h"
#include "node/apps/discussions/requests.h"
#include "node/cmd/query/search_part.h"

static enum outcome add_run(const struct invocation *invocation) { return comment_write_run(invocation, true); }

/* --- listing --- */

static void row_words(void *out, struct bytes row) {
    static const struct {
        const char *effect, *words;
    } effects[] = {{"recall", "recalls the object"}, {"correct", "corrects the value"}, {"add", "publishes the value"}};
    const struct bytes id = document_string(row, "id");
    print_facts(out, row,
                "objection: id, kind, time (UTC): time_ms, from: agency, its profile claims: claims, about: title, object: about, "
                "author, label: tlp, proposes: value, calls harmless: harmless, text");
    if (document_flag(row, "former_member")) buf_put_text(out, "This agency is no longer a member of the group.\n");
    if (!bytes_equal_text(document_string(row, "state"), "unknown")) print_facts(out, row, "state, because: answer");
    if (bytes_equal_text(document_string(row, "state"), "open")) {
        for (size_t i = 0; i < countof(effects); i++)
            if (bytes_equal_text(document_string(row, "effect"), effects[i].effect))
                buf_put_format(out, "`comity objection accept %.*s` %s.\n", (int)id.size, (const char *)id.data, effects[i].words);
        if (bytes_equal_text(document_string(row, "effect"), "by-hand"))
            buf_put_text(out, "To accept it, use `comity correct` or `comity publication recall`.\n");
        if (document_string(row, "effect").size > 0)
            buf_put_format(out, "`comity objection decline %.*s --reason TEXT` tells the objector why not.\n", (int)id.size,
                           (const char *)id.data);
    }
    buf_put_u8(out, '\n');
}

static enum err list_words(struct buf *out, struct bytes document) {
    if (document_each(document, "objections", row_words, out) == 0) buf_put_text(out, "There is no objection.\n");
    if (document_flag(document, "more")) buf_put_text(out, "Others are left out: name an object or a publication.\n");
    return buf_result(out);
}

static enum outcome list_run(const struct invocation *invocation) {
    const struct ask_objections ask = {.about = asked_text(invocation->argument_count > 1 ? invocation->arguments[1] : NULL)};
    return client_print(invocation, QUESTION_OF(OBJECTION, ask_objections, &ask), list_words);
}

/* --- answering --- */

static void untold_cell(struct buf *out, struct bytes row, struct bytes document) {
    static const char *const reasons[][2] = {{"", "yes"},
                                             {"hidden-group", "no: the group is hidden"},
                                             {"unpinned", "no: it is not trusted here"},
                                             {"suspended", "no: it is suspended here"},
                                             {"policy", "no: the policy refuses these words to it"}};
    (void)document;
    for (size_t i = 0; i < countof(reasons); i++)
        if (bytes_equal_text(document_string(row, "untold"), reasons[i][0])) buf_put_text(out, reasons[i][1]);
}

static enum err answered_words(struct buf *out, struct bytes document) {
    if (document_string(document, "object").size > 0) {
        print_facts(out, document, "corrected: object");
        (void)print_table(out, document, "recipients", "recipient: agency, gets, note", NULL);
        return buf_result(out);
    }
    print_facts(out, document, "added, recalled");
    (void)print_table(out, document, "left", "not accepted: id, why", NULL);
    (void)print_table(out, document, "declined", "declined: id, agency, told",
                      (const struct print_own[]){{"told", untold_cell}, {0}});
    if (document_flag(document, "more")) buf_put_text(out, "More may be open: repeat the command.\n");
    return buf_result(out);
}

static void count_one(void *count, struct bytes row) {
    (void)row;
    ++*(size_t *)count;
}

static enum outcome answer_run(const struct invocation *invocation) {
    SCOPED struct buf further = {0}, document = {0};
    size_t left = 0;
    for (size_t i = 2; i < invocation->argument_count; i++) pack_write_str(&further, asked_text(invocation->arguments[i]));
    const struct ask_objection_answer ask = {.verb = asked_text(invocation->arguments[0]),
                                             .id = asked_text(invocation->arguments[1]),
                                             .further = {(uint32_t)(invocation->argument_count - 2), bytes_of_buf(&further)},
                                             .reason = asked_text(command_value(invocation, "reason")),
                                             .own_source = asked_text(command_value(invocation, "own-source")),
                                             .proposals = command_has(invocation, "proposals")};
    enum outcome outcome = bytes_equal_text(ask.verb, "decline") && ask.reason.size == 0
                               ? command_usage(invocation, "tell the objector why, with --reason TEXT")
                               : client_fetch(invocation, QUESTION_OF(OBJECTION, ask_objection_answer, &ask), &document);
    if (outcome == OUTCOME_SUCCESS) outcome = client_document_print(invocation, bytes_of_buf(&document), answered_words);
    if (outcome == OUTCOME_SUCCESS) (void)document_each(bytes_of_buf(&document), "left", count_one, &left);
    return left > 0 ? OUTCOME_REFUSED : outcome;
}

static const struct command_form forms[] = {
    {"list", "[WHICH]", "", list_run, .marks = FORM_LOOKS, .means = "show"},
    {"add", "OBJECT-ID", "--text TEXT [--harmless VALUE|--keep-blocking] [--value VALUE] [--readers]", add_run},
    {"accept", "WHICH...", "[--proposals] [--reason TEXT]", answer_run, .marks = FORM_WEIGHTY},
    {"decline", "WHICH...", "--reason TEXT [--proposals]", answer_run},
    {0},
};

static const struct command_option options[] = {
    {"text", "TEXT", "what is wrong", "add"},
    {"value", "VALUE", "the right value", "add"},
    {"readers", NULL, "also for the object's other readers in its group, who learn this agency's name", "add"},
    HARMLESS_OPTIONS("add"),
    {"internal", NULL, "tell only your colleagues, and not the author", "add"},
    {"dry-run", NULL, "only say who would get it", "add"},
    {"from", "NAME", "the author, if several agencies have an object with that id", "add"},
    {"proposals", NULL, "answer the proposals for an object or publication, and not its objections", "accept, decline"},
    {"reason", "TEXT", "why you look, for the ledger", "list"},
    {"reason", "TEXT", "what was wrong, for the recipients", "accept"},
    {"reason", "TEXT", "why not, for the objector", "decline"},
    OWN_SOURCE_OPTION("add, accept, decline"),
    EXCEPTION_OPTION,
    {0},
};

static const struct example examples[] = {
    {"Object to an indicator, and stop blocking it here", "objection add portal.example --text 'This is our portal'"},
    {"See who objects to what", "objection list"},
    {},
};

const struct command cmd_objection = {
    .name = "objection",
    .behind = "topic",
    .examples = examples,
    .forms = forms,
    .summary = "tell an author that an object is wrong; accept or decline objections and proposals",
    .details =
        "A dispute (`add`, `comity comment dispute`), a false-positive report and a disagreement (`comity sighting`) are all\n"
        "objections. Their author has one matter for each publication. WHICH is the id of an objection, comment, object or own\n"
        "publication, or a value; all but the first two mean each open objection to it. `accept` recalls the object, or corrects\n"
        "it if the objection gives the right value, and publishes proposed values as parts of their publication. The recipients\n"
        "do not learn who objected. Either answer is news for the objector.\n"
        "An agency does not block a value that its objection calls harmless, until it takes that back or the indicator ends.\n"
        "`comity never-block add` protects a value for good. `add VALUE` calls that value harmless, unless you give\n"
        "--keep-blocking. `add OBJECT-ID` does so only with --harmless, --unblock or --value.",
    .prints_json = true,
    .options = options,
    .options_of_verbs = true,
};

static enum outcome objections_get(struct client *client, struct bytes value, struct buf *out) {
    return client_document(client, QUESTION(OBJECTION, ask_objections, .about = value), out);
}

const struct search_part search_objections = {.objections = objections_get};
