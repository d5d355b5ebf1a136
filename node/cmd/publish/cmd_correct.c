/* comity correct: corrects a published object wherever it went, and shows a partner's correction. */
#include "node/base/dir.h"
#include "node/cmd/cli/cmd.h"
#include "node/cmd/cli/dealing.h"
#include "node/cmd/cli/print.h"
#include "node/cmd/cli/setup.h"
#include "node/cmd/publish/correct_rest.h"
#include "node/control/requests_sharing.h"

#include <inttypes.h>

/* Says why an own record was not corrected. */
static void record_words(void *out, struct bytes row) {
    const struct bytes matter = document_string(row, "waits");
    if (matter.size > 0)
        buf_put_format(out, "A second person has to agree to the change of the own record: `comity matter confirm %.*s`.\n",
                       (int)matter.size, (const char *)matter.data);
    else if (!document_flag(row, "corrected"))
        buf_put_text(out,
                     "An own record that differed from the published object is left as it was: `comity case add` replaces it.\n");
}

static enum err made_words(struct buf *out, struct bytes document) {
    print_facts(out, document, "corrected: object");
    const uint64_t copies = document_number(document, "copies_recalled");
    if (print_table(out, document, "recipients", "recipient: agency, gets, note", NULL) == 0 && copies == 0)
        buf_put_text(out, "No partner has the object.\n");
    if (copies > 0)
        buf_put_format(out, "Shared parts that are recalled: %" PRIu64 ". `comity share` sends them under their new label.\n",
                       copies);
    if (print_table(out, document, "onward", "may have got it: agency, through", NULL) > 0)
        buf_put_text(out, "Whoever passed it on does the same with the correction, or recalls the wrong version.\n");
    print_table(out, document, "own_records", "own record: case, corrected", NULL);
    document_each(document, "own_records", record_words, out);
    if (document_flag(document, "recalled"))
        buf_put_text(out, "The wrong version is recalled as well: `comity recall status` shows who has removed it.\n");
    correct_rest_words(out, document);
    return buf_result(out);
}

static enum outcome make_run(const struct invocation *invocation) {
    const char *path = invocation->argument_count > 1 ? invocation->arguments[1] : NULL, *change;
    struct ask_correct ask = {.id = asked_text(invocation->arguments[0]),
                              .reason = asked_text(command_value(invocation, "reason"))};
    SCOPED struct buf text = {0}, changes = {0}, document = {0};
    if (!path && !command_has(invocation, "set") && !command_has(invocation, "tlp"))
        return command_usage(invocation, "say what is right: --set PROPERTY=VALUE, --tlp LABEL, or a FILE with the whole object");
    if (dealing_label(invocation, "tlp", &ask.tlp) != OUTCOME_SUCCESS) return OUTCOME_USAGE;
    if (command_has(invocation, "dry-run") || command_has(invocation, "right") || command_has(invocation, "keep"))
        return command_usage(invocation, "--right, --keep and --dry-run belong to `rest`");
    if (command_has(invocation, "from")) return command_usage(invocation, "--from belongs to `show`: only the author corrects");
    for (; (change = command_value_at(invocation, "set", ask.changes.count)); ask.changes.count++)
        pack_write_str(&changes, asked_text(change));
    enum err err = path ? dir_read_given(&text, path, ITEM_TEXT_BYTES_MAX) : OK;
    ask.own_source = asked_text(command_value(invocation, "own-source"));
    ask.text = bytes_of_buf(&text);
    ask.changes.values = bytes_of_buf(&changes);
    enum outcome outcome = err == OK ? client_fetch(invocation, QUESTION_OF(CORRECT, ask_correct, &ask), &document)
                                     : setup_unreadable(invocation, path, err);
    if (outcome == OUTCOME_SUCCESS && correct_rest_find(invocation, &document) != OUTCOME_SUCCESS)
        command_fail(invocation, outcome, "note: the object is corrected, but it is NOT known what else has the wrong data");
    if (outcome == OUTCOME_SUCCESS) outcome = client_document_print(invocation, bytes_of_buf(&document), made_words);
    return outcome;
}

static enum err shown_words(struct buf *out, struct bytes document) {
    print_facts(out, document, "object, corrected by: author, arrived (UTC): arrived_ms, reason");
    (void)print_table(out, document, "fields", "property, was: before, is: after", NULL);
    if (!document_flag(document, "compared"))
        buf_put_text(out, "The wrong version is no longer stored here: `comity get` prints the right one.\n");
    return buf_result(out);
}

static enum outcome run(const struct invocation *invocation) {
    const bool shows = strcmp(invocation->arguments[0], "show") == 0;
    if (!shows && asked_text(command_value(invocation, "reason")).size == 0)
        return command_usage(invocation, "say what was wrong: --reason TEXT; the recipients read it");
    if (command_has(invocation, "tlp") && (shows || strcmp(invocation->arguments[0], "rest") == 0))
        return command_usage(invocation, "--tlp belongs to the correction of one object");
    if (!shows) return strcmp(invocation->arguments[0], "rest") == 0 ? correct_rest(invocation) : make_run(invocation);
    if (invocation->argument_count != 2 || command_has(invocation, "set"))
        return command_usage(invocation, "which correction? comity correct show OBJECT-ID");
    const struct ask_noted ask = {asked_text("show"), asked_text(invocation->arguments[1]), dealing_value(invocation, "from")};
    return client_print(invocation, QUESTION_OF(CORRECT, ask_noted, &ask), shown_words);
}

static const struct command_option options[] = {
    {"set", "PROPERTY=VALUE", "the right value, such as x_date_of_birth=1980-03-04; an empty value removes it; may be repeated"},
    {"tlp", "LABEL", "a stricter TLP label: each recipient gets it, or a recall if it may not have it"},
    {"reason", "TEXT", "what was wrong, for the recipients; with show, the reason for looking, for the ledger"},
    {"own-source", "TEXT", "your own source for values that this node stores under a stricter label"},
    {"right", "DATA", "the right name and date, or value; without it, all that has the wrong data is recalled", "rest"},
    {"keep", "ID[,ID...]", "leave these as they are", "rest"},
    {"dry-run", NULL, "only list what has the wrong data", "rest"},
    {"from", "NAME", "the object's author, if several agencies have an object with that id", "show"},
    {0},
};

static const struct command_form forms[] = {
    {NULL, "OBJECT-ID [FILE]", "[--set PROPERTY=VALUE] [--tlp LABEL] --reason TEXT"},
    {"show", "OBJECT-ID", "", .marks = FORM_LOOKS},
    {"rest", "WRONG", "[--right DATA] --reason TEXT"},
    {0},
};

static const struct example examples[] = {
    {"Correct a published object at everybody who has it",
     "correct mistake.example --set confidence=30 --reason 'it is less certain'"},
    {"Read a correction", "correct show mistake.example"},
    {"Put right whatever else has a wrong date of birth",
     "correct rest 'Anna Example 1980-03-04' --right 'Anna Example 1987-02-11' --reason 'a namesake'"},
    {},
};

const struct command cmd_correct = {
    .name = "correct",
    .examples = examples,
    .forms = forms,
    .summary = "correct a published object at everybody who has it; read a partner's correction",
    .details =
        "The correction goes to the agencies that got the object, each under its label and conditions. Those that passed it on\n"
        "pass the correction on too. Whoever may not or cannot get it loses the wrong version by a recall. FILE holds the whole\n"
        "corrected object in JSON. Any node of the agency that knows its recipients can correct an object.\n"
        "Of a person from a table or from MISP, --set takes the fields name, alias, date_of_birth, phone, email, iban, wallet,\n"
        "plate, vin, passport and others. It replaces all values of the field; write several as '[\"one\", \"two\"]'.\n"
        "After the correction of a person, the command lists the alerts, tasks, requests, own records and other objects that\n"
        "still have the wrong data. `rest` corrects this agency's own, and recalls those that it cannot correct.\n"
        "A correction of personal or police data is an open matter at each recipient, until somebody there runs `show`, which\n"
        "prints the reason and what changed. Own records are corrected by `comity case add`.",
    .prints_json = true,
    .options = options,
    .run = run,
};
