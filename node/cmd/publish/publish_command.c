/* The command lines of `comity publish` and `comity lint`: their options, and the questions that make them run again.
   cmd_publish.c reads the file and talks to the engine. */
#include "node/cmd/publish/cmd_publish.h"

#include "node/cmd/cli/cmd.h"
#include "node/cmd/cli/file_parts.h"
#include "node/cmd/cli/history.h"
#include "node/cmd/cli/textfile.h"
#include "node/cmd/publish/edition.h"
#include "node/cmd/publish/follow.h"
#include "node/cmd/publish/forked_again.h"
#include "node/cmd/publish/lint_alone.h"
#include "node/cmd/publish/lint_policy.h"
#include "node/cmd/publish/marking_options.h"
#include "node/cmd/publish/publish_questions.h"
#include "node/cmd/publish/still_recalled.h"
#include "node/cmd/publish/table_options.h"
#include "node/cmd/publish/value_option.h"

#include <stdio.h>
#include <string.h>

/* Is nothing to be published? */
static bool rehearses(const struct invocation *invocation) {
    return invocation->command == &cmd_lint || command_has(invocation, "dry-run");
}

/* --again-to takes no file and no recipients: both are those of what was published for everybody. */
static enum outcome run_again(const struct invocation *invocation) {
    bool others = invocation->argument_count > 0 || command_has(invocation, "to") || command_has(invocation, "to-all");
    if (others || rehearses(invocation))
        return command_usage(invocation,
                             "--again-to NAME takes no other options: it sends NAME the objects published for everybody before");
    return history_run(invocation, command_value(invocation, "again-to"));
}

/* Neither does --again-forked: they are named by the log that was forked. */
static enum outcome run_forked(const struct invocation *invocation) {
    if (invocation->argument_count > 0 || command_has(invocation, "to") || command_has(invocation, "to-all"))
        return command_usage(invocation, "--again-forked takes no other options: the objects go to their original recipients");
    return forked_again(invocation, !rehearses(invocation));
}

static enum outcome cover_check(const struct invocation *invocation, const struct cover_words *words) {
    const char *fault = cover_words_fault(words);
    if (words->title.size > 0 && (command_has(invocation, "follow") || command_has(invocation, "misp-feed")))
        fault = "a report is made of one whole input, and not of a stream or a feed";
    return fault ? command_usage(invocation, "--title: %s", fault) : OUTCOME_SUCCESS;
}

/* With --file. Without --tlp, the file goes under its own label. `room` holds texts of `marks`. */
static enum outcome file_take(const struct invocation *invocation, struct audience_request *request, struct marks *marks,
                              struct buf *file, uint8_t room[static MARKS_BYTES_MAX]) {
    const char *path = invocation->arguments[0];
    struct outer_label label = {0};
    enum outcome outcome = file_parts_option(invocation, path, NULL, file, &label);
    if (outcome == OUTCOME_SUCCESS) outcome = file_parts_conditions(invocation, "linked-to", marks, room);
    if (outcome != OUTCOME_SUCCESS || file->size == 0) return outcome;
    if (request->tlp == TLP_NONE) request->tlp = label.label.tlp;
    return file_parts_bind_at(invocation, path, &label, request->tlp, marks);
}

static enum outcome answers_take(const struct invocation *invocation, struct audience_request *request) {
    const char *earlier = command_value(invocation, "earlier-readers");
    request->recalled_too = command_has(invocation, "recalled-too");
    if (request->recalled_too && request->list[0])
        return command_usage(invocation,
                             "--recalled-too is not for a list, which may run by a timer: name each object with --again");
    if (earlier && strcmp(earlier, "recall") != 0 && strcmp(earlier, "keep") != 0)
        return command_usage(invocation, "--earlier-readers %s: give recall or keep", earlier);
    request->earlier = !earlier ? EARLIER_UNSAID : earlier[0] == 'r' ? EARLIER_RECALL : EARLIER_KEEP;
    return OUTCOME_SUCCESS;
}

/* A source that is given for one typed value is given for that value, so it need not repeat it. */
static void value_source_name(const struct invocation *invocation, struct audience_request *request,
                              char room[static AUDIENCE_SOURCE_BYTES + 1]) {
    const char *value = command_value(invocation, "value"), *source = command_value(invocation, "own-source");
    if (!value || !source || command_value_at(invocation, "value", 1) || strstr(source, value)) return;
    if (snprintf(room, AUDIENCE_SOURCE_BYTES + 1, "%s, for %s", source, value) <= AUDIENCE_SOURCE_BYTES) request->own_source = room;
}

static enum outcome run_anew(const struct invocation *invocation, const struct publish_task *task) {
    marking_questions_free(&task->talk->questions);
    task->talk->objects = 0;
    return publish_run(invocation, task);
}

/* Publishes, and again after each question that a person answers with yes. `request` is the task's. */
static enum outcome run_asking(const struct invocation *invocation, struct audience_request *request, struct publish_task task) {
    static char source[AUDIENCE_SOURCE_BYTES + 1];
    enum outcome outcome = publish_run(invocation, &task);
    if (outcome == OUTCOME_REFUSED && publish_drafts_asked(invocation, &task)) {
        task.drafts = true;
        outcome = run_anew(invocation, &task);
    }
    if (outcome == OUTCOME_REFUSED && publish_source_asked(invocation, &task, source)) {
        request->own_source = source;
        outcome = run_anew(invocation, &task);
    }
    if (outcome == OUTCOME_REFUSED && publish_missing_asked(invocation, &task)) {
        task.recall_missing = true;
        outcome = run_anew(invocation, &task);
    }
    if ((outcome == OUTCOME_SUCCESS || outcome == OUTCOME_REFUSED) && publish_recalled_asked(invocation, &task)) {
        request->recalled_too = true;
        outcome = run_anew(invocation, &task);
    }
    return publish_markings_settle(invocation, &task, outcome);
}

static enum outcome run_file(const struct invocation *invocation) {
    struct audience_request request;
    struct marking_talk talk;
    struct marks marks;
    if (command_has(invocation, "again-to")) return run_again(invocation);
    if (command_has(invocation, "again-forked")) return run_forked(invocation);
    if (invocation->argument_count == 0) return command_incomplete(invocation);
    bool policy = command_has(invocation, "policy");
    if (invocation->command == &cmd_lint && !policy && lint_alone_asked(invocation)) return lint_alone(invocation);
    if (command_has(invocation, "save-layout"))
        return command_usage(invocation, "--save-layout is for `comity lint FILE`, without recipients or --policy");
    enum outcome outcome = audience_options(invocation, &request);
    if (outcome == OUTCOME_SUCCESS) outcome = edition_options(invocation, invocation->arguments[0], &request);
    if (outcome == OUTCOME_SUCCESS) outcome = answers_take(invocation, &request);
    if (outcome == OUTCOME_SUCCESS) outcome = marking_options(invocation, &marks);
    marks.personal = outcome == OUTCOME_SUCCESS && (marks.personal || command_has(invocation, "about"));
    if (outcome == OUTCOME_SUCCESS && policy) return lint_policy(invocation, &request, &marks);
    request.lint = rehearses(invocation);
    uint64_t sourceless = 0, missing = 0, recalled = 0, unpublished = 0;
    char named[AUDIENCE_SOURCE_BYTES + 1];
    value_source_name(invocation, &request, named);
    char publication[PUBLISH_ID_BYTES] = ""; /* the parts of a stream, and the runs after a question, are one */
    struct publish_task task = {.request = &request,
                                .continues = publication,
                                .cover = {asked_text(command_value(invocation, "title")),
                                          asked_text(command_value(invocation, "summary")),
                                          asked_text(command_value(invocation, "source"))},
                                .marks = &marks,
                                .path = invocation->arguments[0],
                                .sourceless = &sourceless,
                                .talk = &talk,
                                .closed = command_has(invocation, "private-comments"),
                                .strict = command_has(invocation, "strict"),
                                .drafts = command_has(invocation, "drafts"),
                                .recall_missing = command_has(invocation, "recall-missing"),
                                .recalled = &recalled,
                                .unpublished = &unpublished,
                                .missing = &missing};
    if (outcome == OUTCOME_SUCCESS) outcome = cover_check(invocation, &task.cover);
    if (outcome == OUTCOME_SUCCESS && command_has(invocation, "follow")) return follow_run(invocation, &task);
    struct buf file = {0};
    uint8_t linked[MARKS_BYTES_MAX];
    if (outcome == OUTCOME_SUCCESS) outcome = file_take(invocation, &request, &marks, &file, linked);
    if (outcome != OUTCOME_SUCCESS) {
        buf_free(&file);
        return outcome;
    }
    task.data = bytes_of_buf(&file);
    task.whole = file.size > 0;
    outcome = marking_talk_open(&talk, invocation);
    if (outcome == OUTCOME_SUCCESS) outcome = run_asking(invocation, &request, task);
    marking_talk_close(&talk);
    buf_free(&file);
    return outcome;
}

static enum outcome run(const struct invocation *invocation) { return value_option_run(invocation, run_file); }

static const struct command_option options_known[] = {
    VALUE_OPTION,
    {"tlp", "LABEL", "TLP:CLEAR, GREEN, AMBER, AMBER+STRICT or RED; an object's own label applies if it is stricter"},
    {"to", "EXPRESSION", "the recipients: NAME,NAME of trusted agencies, group:NAME, all, + - & and ( ); or self: no partner"},
    {"to-all", NULL, "all agencies that are trusted now"},
    EDITION_OPTIONS,
    {"again-to", "NAME", "no file: send the objects published for everybody earlier to this agency, and to no other"},
    {"again-forked", NULL, "no file: publish the objects after the fork in this node's earlier log again, under its new key"},
    {"format", "FORMAT", "stix, misp, list (one value per line), csv (a table), yara, sigma, suricata (rules) or auto"},
    {"title", "TEXT", "add a report of this name, which lists the objects; if one entry is refused, nothing goes"},
    {"summary", "TEXT", "with --title, the report's description"},
    {"source", "TEXT", "with --title, where the report comes from: a name or a URL, which readers see"},
    {"file", NULL, "FILE is a photograph, a warrant or similar, up to 32 MiB; `comity get ID --out FILE` retrieves it"},
    FILE_UNREAD_OPTION(NULL),
    FOLLOW_OPTION,
    FILE_LINK_OPTIONS("with --file, ", NULL),
    TABLE_OPTIONS,
    {"save-layout", "NAME", "lint: save how the table is read, as a layout in DIR/layouts or as this file"},
    SELECTION_OPTIONS,
    SOURCE_OPTIONS,
    ENCODING_OPTION(NULL),
    {"max-objects", "N", "the most rules that a file of rules may have; 1000000 by default"},
    {"max-work", "SPAN", "the processor time for reading a file of rules; by default 2s, and 1s more for each MiB"},
    {"policy", "FILE", "lint: check against this policy file, without a node; --to takes names of agencies"},
    {"misp-feed", NULL, "FILE is a MISP feed's folder: manifest.json and events; changed events are published"},
    {"recall-missing", NULL, "end all that is now missing from an edition, MISP events or a feed, even if little is left"},
    {"drafts", NULL, "also send MISP events that say \"published\": false, as vendors' files often do"},
    {"own-source", "TEXT", "your own source for the file's restricted values; it frees a TLP:RED value only if TEXT names it"},
    {"private-comments", NULL, "pass no reader's comment on to the group's other readers"},
    MARKING_OPTIONS,
    EXCEPTION_OPTION,
    ANSWER_OPTIONS,
    STILL_RECALLED_OPTION,
    {"recalled-too", NULL, "also publish the objects that were recalled, as after sending them to the wrong partner"},
    {"earlier-readers", "WORD", "for those who have the input under a weaker label: recall it there, or let them keep it"},
    {"strict", NULL,
     "refuse STIX objects that violate the standard for their type; by default they pass unchanged and are counted"},
    {"dry-run", NULL, "show what each recipient would get, keep and lose, and what is refused by which rule; change nothing"},
    {"verbose", NULL, "print a line for each refusal, with its place in the file"},
    {"quiet", NULL, "print no progress and no notes"},
    {0},
};

static const struct command_form publish_forms[] = {
    {NULL, "FILE|-",
     "[--tlp LABEL] --to NAME[,NAME...]|EXPRESSION|self|--to-all [--edition NAME] [--format stix|misp|list|csv|auto] [--follow]"},
    {NULL, "", "--value VALUE --tlp LABEL --to NAME"},
    {NULL, "", "--again-to NAME"},
    {NULL, "", "--again-forked"},
    {0},
};

static const struct example publish_examples[] = {
    {"See who would get the objects of a file, and what would be refused",
     "publish bundle.json --tlp amber --to police.example,court.example --dry-run"},
    {"Publish a STIX bundle to two agencies; objects without a TLP label get TLP:AMBER",
     "publish bundle.json --tlp amber --to police.example,court.example"},
    {"Publish values, one per line, to a group except one of its members",
     "publish - --tlp green --to 'group:nightfall - court.example' < values.txt"},
    {"Keep a public list for this agency's own tools, and end what has left it",
     "publish values.txt --tlp clear --to self --edition drop"},
    {"Publish values as a report", "publish values.txt --tlp green --to-all --title 'Parcel phishing' --source 'our mail gateway'"},
    {"Publish each line of a stream as it comes, and print up to which line all is on disk",
     "publish - --follow --tlp green --to-all < values.txt"},
    {},
};

const struct command cmd_publish = {
    .name = "publish",
    .examples = publish_examples,
    .forms = publish_forms,
    .summary = "publish the objects of a file; returns when they are on disk",
    .details =
        "FILE is STIX 2.0 or 2.1, a MISP event, a list, CSV or .xlsx; - is standard input. Objects without their own label\n"
        "need --tlp. If a file is broken, the objects before the error are published. It is safe to repeat the command: known\n"
        "objects are not duplicated.\n"
        "A file of YARA, Sigma or Suricata rules is published rule by rule; no value in a rule is blocked.\n"
        "An object may have 1,000 KiB, and must fit into 256 KiB when compressed: a report may list about 12,000 objects.\n"
        "Attributes that a MISP event marks as deleted, or no longer contains, are recalled. A recalled object stays recalled\n"
        "when its file is published again, unless --again names it or its author has changed it since. The command lists and\n"
        "counts the objects that stay recalled. Exit 3 when anything was refused, or the whole file is left out.\n"
        "With --to self the objects stay with this agency's nodes, and count as reports of their list, not of the agency.\n"
        "With --edition the file replaces the list's last edition. A value that has left it ends for this list only, and may\n"
        "return. An edition that is empty, broken or less than half the last changes nothing, and opens a matter.\n"
        "If an agency was offline for so long that nothing can be sealed to it, the command names it. That agency receives the\n"
        "objects when it is back.",
    .prints_json = true,
    .options = options_known,
    .run = run,
};

static const struct command_form lint_forms[] = {
    {NULL, "FILE|-", "[--tlp LABEL] [--to NAME[,NAME...]|--to-all] [--format stix|misp|list|csv|auto] [--policy FILE]"},
    {NULL, "", "--again-forked"},
    {0},
};

static const struct example lint_examples[] = {
    {"Show how the columns of a table are read", "lint findings.csv"},
    {"Check each object against the policy", "lint bundle.json --tlp amber --to police.example"},
    {},
};

const struct command cmd_lint = {
    .name = "lint",
    .examples = lint_examples,
    .forms = lint_forms,
    .summary = "check whether each object of a file could be published, and by which rule; publishes nothing",
    .details =
        "The command takes the options of `comity publish` and runs the same checks in the running node, which uses the policy\n"
        "that it has read last. With --policy FILE, that file decides instead, before any node uses it; a node's groups,\n"
        "agreements and objects are then ignored. Without --to and --to-all no node is asked either: the command shows how each\n"
        "column of a table is read, and the errors in each line. Exit 3 when anything would be refused.",
    .prints_json = true,
    .options = options_known,
    .run = run,
};
