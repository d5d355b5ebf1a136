/* comity feed, comity get: objects in the order of their arrival, or by their id. */
#include "gossip/records/label.h"
#include "gossip/policy/policy_facts.h"
#include "node/cmd/cli/terminal.h"
#include "node/control/requests_objects.h"
#include "node/control/status_told.h"
#include "node/cmd/cli/client_objects.h"
#include "node/cmd/cli/cmd.h"
#include "node/cmd/query/cmd_feed.h"
#include "node/cmd/cli/dealing.h"
#include "node/cmd/cli/file_parts.h"
#include "node/cmd/cli/out_option.h"
#include "node/cmd/cli/recall_notice.h"
#include "node/formats/filter/filter.h"
#include "node/cmd/query/since_option.h"
#include "node/base/fields.h"
#include "node/base/texts.h"
#include "node/cmd/cli/print.h"

#include <stdio.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>

bool feed_number(const char *text, uint64_t *out) {
    char *end;
    errno = 0;
    if (*text < '0' || *text > '9') return false;
    *out = strtoull(text, &end, 10);
    return errno == 0 && *end == 0;
}

enum outcome feed_filter(const struct invocation *invocation, const char *text) {
    struct filter *filter = NULL;
    struct filter_problem problem;
    if (!text) return OUTCOME_SUCCESS;
    enum err err = filter_parse_private(&filter, bytes_of_text(text), &problem);
    filter_free(filter);
    if (err == OK) return OUTCOME_SUCCESS;
    if (err == ERR_MEMORY) return command_fail(invocation, OUTCOME_INTERNAL, "%s", err_text(err));
    return command_usage(invocation, "--filter, line %u, column %u: %s", problem.line, problem.column, problem.text);
}

static enum outcome feed_read(const struct invocation *invocation, struct ask_feed *out) {
    const char *after_text = command_value(invocation, "after"), *limit_text = command_value(invocation, "limit");
    uint64_t after = 0, limit = 0;
    struct bytes filter;
    enum tlp tlp = TLP_NONE;
    enum outcome outcome = since_filter(invocation, &filter);
    if (outcome == OUTCOME_SUCCESS) outcome = dealing_label(invocation, "tlp-max", &tlp);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    if (after_text && !feed_number(after_text, &after))
        return command_usage(invocation, "--after %s: invalid cursor; give a number", after_text);
    if (limit_text && (!feed_number(limit_text, &limit) || limit == 0))
        return command_usage(invocation, "--limit %s: give a number from 1", limit_text);
    *out = (struct ask_feed){.after = after,
                             .follow = command_has(invocation, "follow"),
                             .type = asked_text(command_value(invocation, "type")),
                             .tlp_max = tlp,
                             .author = asked_text(command_value(invocation, "from")),
                             .limit = limit,
                             .exit = POLICY_LOCAL,
                             .filter = filter,
                             .subscription = bytes_of_text("")};
    return OUTCOME_SUCCESS;
}

static enum outcome feed_print(const struct invocation *invocation) {
    if (command_has(invocation, "subscription") || command_has(invocation, "withdrawn")) return feed_take(invocation);
    struct ask_feed ask;
    uint64_t count = 0;
    enum outcome outcome = feed_read(invocation, &ask);
    if (outcome == OUTCOME_SUCCESS)
        outcome = client_objects(invocation, QUESTION_OF(FEED, ask_feed, &ask), answer_line_marked, &count, 1);
    if (outcome == OUTCOME_SUCCESS && count == 0 && terminal_present()) command_print(bytes_of_text("No objects.\n"));
    return outcome;
}

/* The file appears only at a good end. A subscription would by then have moved past lines that a failure drops. */
static enum outcome feed_run(const struct invocation *invocation) {
    if (command_has(invocation, "out") && (command_has(invocation, "follow") || command_has(invocation, "subscription")))
        return command_usage(invocation,
                             "--out replaces a file when the command ends: with --follow or --subscription, write >> FILE");
    return out_printed(invocation, feed_print);
}

/* The object keeps a line of its own, so that it can be copied. */
static void get_screen(struct buf *out, const struct answer *answer) {
    SCOPED struct buf line = {};
    answer_line_sighted(&line, answer);
    struct bytes rest = bytes_trimmed(bytes_of_buf(&line));
    for (int i = 0; i < 3; i++) (void)fields_split(&rest, '\t');
    const struct bytes object = fields_split(&rest, '\t');
    buf_put_text(out, "From ");
    print_safe(out, answer->author);
    buf_put_text(out, ", ");
    terminal_cell(out, tlp_name(answer->tlp));
    buf_put_text(out, ", arrived ");
    print_when(out, answer->arrived_ms);
    if (rest.size > 0) buf_put_format(out, "; %.*s", (int)rest.size, (const char *)rest.data);
    buf_put_text(out, ":\n");
    buf_put(out, object);
    buf_put_u8(out, '\n');
    out->failed |= line.failed;
}

/* Readers see the conditions and a person's status first, and scripts the line that they know. */
static void get_words(struct buf *out, const struct answer *answer) {
    struct buf conditions = {0};
    answer_conditions(&conditions, answer);
    if (conditions.size > 0 && !conditions.failed)
        fprintf(stderr, "conditions: %.*s\n", (int)conditions.size, (const char *)conditions.data);
    buf_free(&conditions);
    struct buf status = {0};
    status_lines(&status, answer->status);
    if (status.size > 0) fprintf(stderr, "%.*s", (int)status.size, (const char *)status.data);
    out->failed |= status.failed;
    buf_free(&status);
    (terminal_present() ? get_screen : answer_line_sighted)(out, answer);
}

static enum outcome get_run(const struct invocation *invocation) {
    const char *path = command_value(invocation, "out");
    if (path) return file_parts_save(invocation, FILE_STORED, invocation->arguments[0], command_value(invocation, "from"), path);
    uint64_t count = 0;
    terminal_data();
    const struct ask_get ask = {asked_text(invocation->arguments[0]), asked_text(command_value(invocation, "from"))};
    enum outcome outcome = client_objects(invocation, QUESTION_OF(GET, ask_get, &ask), get_words, &count, 1);
    return outcome != OUTCOME_SUCCESS || count > 0 ? outcome : recall_notice_unreadable(invocation, invocation->arguments[0]);
}

static const struct command_option feed_options[] = {
    {"after", "CURSOR", "start after this cursor instead of at the oldest object; with --withdrawn also CURSOR.GONE"},
    SINCE_OPTION,
    {"follow", NULL, "keep running, and print new objects as they arrive"},
    REASON_OPTION,
    {"type", "TYPE", "only objects of this STIX type"},
    {"tlp-max", "LABEL", "only objects with this TLP label or a less restrictive one"},
    {"from", "NAME", "only objects of the trusted agency of this name"},
    {"filter", "TEXT", "only objects that match, such as 'kind = domain and confidence >= 70'; see comity-filter(7)"},
    {"subscription", "NAME", "objects and withdrawals that this subscription has not received yet; printing moves its position"},
    {"withdrawn", NULL, "also report earlier objects that have since been recalled, expired or erased"},
    {"limit", "N", "print at most N objects"},
    {"out", "FILE", "write the lines to FILE; not with --follow or --subscription"},
    {0},
};

static const struct command_form feed_forms[] = {
    {NULL, "",
     "[--since TIME] [--after CURSOR] [--follow] [--type T] [--tlp-max LABEL] [--from NAME] [--filter TEXT] [--withdrawn] [--limit "
     "N]",
     .marks = FORM_LOOKS},
    {NULL, "", "--subscription NAME [--follow] [--limit N]", .marks = FORM_LOOKS},
    {0},
};

static const struct example feed_examples[] = {
    {"Print the first ten indicators up to TLP:GREEN", "feed --type indicator --tlp-max green --limit 10"},
    {},
};

const struct command cmd_feed = {
    .name = "feed",
    .examples = feed_examples,
    .forms = feed_forms,
    .summary = "print objects in the order of their arrival, one per line",
    .details = "A terminal shows each object's title, and `comity get ID` prints the whole object. In a pipe, each line has these\n"
               "tab-separated fields: cursor, author, label, object. The command ends at the newest object unless --follow is\n"
               "given.\n"
               "\n"
               "With --subscription or --withdrawn a line may also report a withdrawal: cursor, author, label, \"withdrawn ID\n"
               "(cause)\". In JSON this is {\"withdrawn\": ID, \"cause\": ..., \"cursor\": ..., \"gone\": ...}. To resume, use "
               "CURSOR.GONE\n"
               "from the last lines. A subscription stores its own position: no line is printed twice and none is skipped. Only\n"
               "if the command is killed in the middle of a page may lines of that page be printed again.",
    .prints_json = true,
    .options = feed_options,
    .run = feed_run,
};

static const struct command_option get_options[] = {
    REASON_OPTION,
    {"from", "NAME", "only the object of the trusted agency of this name"},
    {"out", "FILE", "for a file that was published with --file: write its content to FILE"},
    {0},
};

static const struct example get_examples[] = {
    {"Print an object by the beginning of its id", "get indicator--3f1c9a52"},
    {"Print the object that has a value", "get evil.example"},
    {},
};

const struct command cmd_get = {
    .name = "get",
    .examples = get_examples,
    .forms = ONE_FORM("OBJECT-ID", "[--from NAME] [--out FILE]", .marks = FORM_LOOKS),
    .summary = "print the objects with this id, from all authors, one per line",
    .details =
        "An object is identified by author and id: another agency's object with the same id is stored separately and never\n"
        "replaces it. In a pipe, each line has these fields, with tabs: cursor, author, label, object, and sightings if known.\n"
        "`comity search` shows the sightings by agency. A person's alerts and open tasks go to standard error.",
    .prints_json = true,
    .options = get_options,
    .run = get_run,
};
