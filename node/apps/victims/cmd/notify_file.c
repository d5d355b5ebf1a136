/* comity notify FILE: sends a report's rows, and says what became of each. */
#include "node/base/clock.h"
#include "node/apps/victims/client/notify_send.h"
#include "node/cmd/cli/dealing.h"
#include "node/cmd/cli/grammar.h"
#include "node/cmd/cli/print.h"
#include "node/cmd/cli/private_file.h"
#include "node/apps/victims/cmd/notify_verbs.h"
#include "node/cmd/publish/layout_options.h"
#include "node/cmd/publish/marking_options.h"
#include "node/cmd/publish/source.h"
#include "node/formats/table/column.h"
#include "node/formats/text/when.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <unistd.h>

#define SKIPS_TOLD 10

struct sending {
    const struct invocation *invocation;
    const char *path;
    struct notify_send send;
    const char *columns[COMMAND_GIVEN_MAX];
    struct column_choices choices;
    struct layouts layouts;
    struct layout_saving saving;
    uint64_t skipped;
    /* The rows that go nowhere. */
    char out_path[DIR_PATH_MAX]; /* "": they are only counted */
    struct private_file out;
    struct buf line;
    uint64_t written;
};

/* --- options --- */

static enum outcome reading_options(struct sending *sending) {
    const struct invocation *invocation = sending->invocation;
    struct findings_options *options = &sending->send.options;
    const char *type = command_value(invocation, "type"), *seen = command_value(invocation, "seen");
    const char *dates = command_value(invocation, "dates");
    while ((sending->columns[options->column_count] = command_value_at(invocation, "column", options->column_count)) != NULL)
        options->column_count++;
    options->columns = sending->columns;
    options->zone = command_value(invocation, "zone");
    if (type && !(options->type = finding_type_named(bytes_of_text(type))))
        return command_usage(invocation,
                             "--type %s: that is no type of the Reference Security Incident Taxonomy, such as infected-system, "
                             "vulnerable-system, data-leak or other",
                             type);
    if (seen && !when_past_parse(&options->seen_ms, bytes_of_text(seen), clock_wall_ms()))
        return command_usage(invocation, "--seen %s: give " WHEN_PAST_FORMS, seen);
    sending->choices.rows = asked_text(command_value(invocation, "rows"));
    options->choices = &sending->choices;
    if (command_has(invocation, "save-layout")) options->layout = &sending->saving.text;
    const enum outcome outcome = layout_options(invocation, &sending->layouts, &sending->choices);
    if (outcome != OUTCOME_SUCCESS || !dates) return outcome;
    options->dates = strcmp(dates, "day-first") == 0 ? DATE_DAY_FIRST : strcmp(dates, "month-first") == 0 ? DATE_MONTH_FIRST : 0;
    return options->dates ? OUTCOME_SUCCESS : command_usage(invocation, "--dates %s: give day-first or month-first", dates);
}

static enum outcome sending_options(struct sending *sending) {
    const struct invocation *invocation = sending->invocation;
    struct ask_notify_begin *ask = &sending->send.ask;
    const char *to = command_value(invocation, "to");
    /* A filter that was ignored would send more than its user meant. */
    for (size_t i = 0; i < invocation->given_count; i++) {
        const struct command_option *option = &invocation->command->options[invocation->given[i].option];
        if (!grammar_option_of(option, "send"))
            return command_usage(invocation, "--%s does not apply to sending a file", option->name);
    }
    const bool self = to && strcmp(to, "self") == 0;
    if (!self && (!to || strncmp(to, "group:", 6) != 0 || asked_text(to + 6).size == 0))
        return command_usage(
            invocation,
            "give the group whose routing table chooses the recipients: --to group:NAME, or --to self for your constituents");
    *ask = (struct ask_notify_begin){.group = asked_text(self ? "" : to + 6),
                                     .text = asked_text(command_value(invocation, "text")),
                                     .source = asked_text(command_value(invocation, "source")),
                                     .own_source = asked_text(command_value(invocation, "own-source")),
                                     .dry_run = command_has(invocation, "dry-run"),
                                     .again = command_has(invocation, "again")};
    if (!pack_utf8_valid(ask->text) || !pack_utf8_valid(ask->source) || ask->source.size > NOTIFY_SOURCE_BYTES_MAX)
        return command_usage(invocation, "give --text and --source in UTF-8, and at most %d bytes for --source",
                             NOTIFY_SOURCE_BYTES_MAX);
    enum outcome outcome = dealing_label(invocation, "tlp", &ask->tlp);
    if (outcome == OUTCOME_SUCCESS) outcome = dealing_moment(invocation, "valid-for", true, &ask->until_ms);
    return outcome == OUTCOME_SUCCESS ? marking_options(invocation, &sending->send.marks) : outcome;
}

/* --- the rows that go nowhere --- */

/* Without --out they go to the current folder, where no job that watches the reports' folder finds them. */
static enum outcome out_choose(struct sending *sending) {
    const char *named = command_value(sending->invocation, "out"), *slash = strrchr(sending->path, '/');
    const char *name = slash ? slash + 1 : sending->path, *dot = strrchr(name, '.');
    if (named) {
        snprintf(sending->out_path, sizeof sending->out_path, "%s", named);
        if (strcmp(named, "-") == 0) return command_usage(sending->invocation, "--out: name a file for the rows that go nowhere");
        return private_file_open(&sending->out, sending->invocation, named);
    }
    if (!sending->send.ask.dry_run && strcmp(sending->path, "-") != 0 && access(".", W_OK) == 0)
        snprintf(sending->out_path, sizeof sending->out_path, "%.*s.unsent.csv",
                 (int)(dot && dot > name ? (size_t)(dot - name) : strlen(name)), name);
    return OUTCOME_SUCCESS;
}

static enum err on_unsent(void *context, struct bytes lines) {
    struct sending *sending = context;
    if (!sending->out.file && private_file_open(&sending->out, sending->invocation, sending->out_path) != OUTCOME_SUCCESS)
        return ERR_IO;
    sending->written++;
    buf_put(&sending->line, lines);
    private_file_write(&sending->out, &sending->line);
    return OK;
}

static void on_skip(void *context, const struct intake_place *place, const char *reason) {
    struct sending *sending = context;
    char line[INTAKE_LINE_BYTES];
    if (sending->skipped++ < SKIPS_TOLD)
        command_fail(sending->invocation, OUTCOME_REFUSED, "%s, %s: %s", sending->path, intake_line_text(line, place), reason);
}

/* --- the report --- */

static void note_cell(struct buf *out, struct bytes row, struct bytes document) {
    (void)document;
    buf_put(out, document_string(row, "why"));
}

static void unsent_words(struct buf *out, struct bytes document) {
    static const char *const remedies[FATE_COUNT] = {[FATE_PERSONAL] = "; give --personal, --purpose and --legal-basis",
                                                     [FATE_STRICTER] = "; change --text, or give --own-source",
                                                     [FATE_UNREAD] = "; correct that cell",
                                                     [FATE_DISOWNED] = "; mend the routing table, or give --again",
                                                     [FATE_FUTURE] = "; see --dates and --zone"};
    uint64_t unsent = 0;
    for (enum finding_fate fate = FATE_UNROUTED; fate < FATE_COUNT; fate++) {
        const uint64_t count = document_number(document, finding_fate_name(fate));
        if (count > 0)
            print_line(out, "not sent", "%llu: %s%s", (unsigned long long)count, finding_fate_text(fate),
                       remedies[fate] ? remedies[fate] : "");
        unsent += count;
    }
    print_fact(out, "written to", document, "out");
    if (unsent > 0 && document_string(document, "out").size == 0) print_line(out, "written to", "no file; --out FILE writes them");
    if (document_number(document, "cells_left_out") > 0)
        print_facts(out, document, "cells left out: cells_left_out, for example: stricter_why");
    if (document_number(document, "others_left_out") > 0)
        print_line(out, "cells left out", "%llu: they name another row's host or account",
                   (unsigned long long)document_number(document, "others_left_out"));
    if (document_number(document, "harmless") > 0) {
        const struct bytes by = document_string(document, "harmless_by");
        print_line(out, "not sent",
                   "%llu: the file calls them harmless, patched, a test or mere information; --column \"%.*s=none\" "
                   "disregards that",
                   (unsigned long long)document_number(document, "harmless"), (int)by.size, (const char *)by.data);
    }
    if (document_number(document, "unreadable") > 0) print_fact(out, "unreadable rows", document, "unreadable");
}

static enum err report_words(struct buf *out, struct bytes document) {
    static const struct print_own cells[] = {{"note", note_cell}, {0}};
    const bool dry = document_flag(document, "dry_run");
    const struct bytes id = document_string(document, "id"), group = document_string(document, "group");
    (void)print_table(
        out, document, "members",
        dry ? "member: agency, would get: sent, has had: repeated, note" : "member: agency, sent, has had: repeated, note", cells);
    buf_put_u8(out, '\n');
    print_facts(out, document,
                "notification: id, read as: layout, rows, label: tlp, label raised by: raised_by, ends (UTC): until_ms, columns "
                "left out: withheld");
    unsent_words(out, document);
    if (document_flag(document, "offers"))
        buf_put_text(out, "Only known columns go to members. --column NAME=send adds one that is left out.\n");
    if (document_number(document, "undetermined") > 0)
        buf_put_format(out, "%llu rows do not say what is wrong: --type says it for them.\n",
                       (unsigned long long)document_number(document, "undetermined"));
    if (document_number(document, "claims_waiting") > 0)
        buf_put_format(out, "Members have claims that route nothing yet: `comity notify review %.*s`.\n", (int)group.size,
                       (const char *)group.data);
    if (id.size > 0) buf_put_format(out, "`comity notify status %.*s` shows who has acted.\n", (int)id.size, (const char *)id.data);
    if (id.size == 0) buf_put_text(out, "Nothing was sent.\n");
    return buf_result(out);
}

/* A row without a member is everyday business. Any other that stays needs the sender. */
static enum outcome report_print(struct sending *sending, struct buf *document) {
    const struct findings_summary *summary = &sending->send.summary;
    struct buf more = {0};
    uint64_t refused = summary->skipped;
    char line[INTAKE_LINE_BYTES] = "";
    if (summary->row_tlp > (sending->send.ask.tlp != TLP_NONE ? sending->send.ask.tlp : TLP_AMBER) &&
        bytes_equal_text(document_string(bytes_of_buf(document), "tlp"), tlp_name(summary->row_tlp)))
        (void)intake_line_text(line, &summary->label_place);
    document_map(&more, KEY("layout", summary->source ? summary->source : ""), KEY("unreadable", summary->skipped),
                 KEY("undetermined", summary->undetermined), KEY("harmless", summary->harmless),
                 KEY("harmless_by", summary->harmless_by), KEY("withheld", summary->withheld), KEY("offers", summary->offers),
                 KEY("others_left_out", sending->send.others_left_out), KEY("raised_by", (const char *)line),
                 KEY("out", sending->written > 0 ? sending->out_path : ""));
    document->failed |= document_merge(document, bytes_of_buf(&more)) != OK;
    buf_free(&more);
    for (enum finding_fate fate = FATE_PERSONAL; fate < FATE_COUNT; fate++)
        if (fate != FATE_DISOWNED) refused += document_number(bytes_of_buf(document), finding_fate_name(fate));
    const enum outcome outcome = client_document_print(sending->invocation, bytes_of_buf(document), report_words);
    return outcome == OUTCOME_SUCCESS && refused > 0 ? OUTCOME_REFUSED : outcome;
}

static enum outcome failure_tell(const struct sending *sending, const struct client *client, enum err err) {
    const struct notify_send *send = &sending->send;
    char line[INTAKE_LINE_BYTES];
    if (send->lost != OK || send->end.err != OK) return client_ended(client, send->lost, &send->end);
    if (err != ERR_SYNTAX)
        return command_fail(sending->invocation, command_outcome(err),
                            "%s: %s. Send it again; the rows that have gone are not repeated", sending->path, err_text(err));
    return command_fail(sending->invocation, OUTCOME_REFUSED, "%s%s%s: %s; nothing was sent", sending->path,
                        send->summary.place.line ? ", " : "",
                        send->summary.place.line ? intake_line_text(line, &send->summary.place) : "", send->summary.reason);
}

static enum outcome source_send(struct sending *sending, struct source *source) {
    struct notify_send *send = &sending->send;
    struct marks room;
    struct client client;
    SCOPED struct buf document = {0};
    if (!source_apply(source, sending->path, &(struct intake_options){0}, &room, &sending->choices))
        return command_fail(sending->invocation, OUTCOME_REFUSED, "%s: %s", sending->path, source->reason);
    enum outcome outcome = client_open(&client, sending->invocation);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    send->link = &client.link;
    send->label = source->archive.label;
    send->options.file = sending->choices.file;
    send->options.skip = on_skip;
    send->input = source_input(source);
    send->context = sending;
    send->unsent = sending->out_path[0] ? on_unsent : NULL;
    const enum err err = notify_send(send, &document);
    outcome = private_file_finish(&sending->out, err == OK ? OUTCOME_SUCCESS : failure_tell(sending, &client, err));
    sending->out.file = NULL;
    if (outcome != OUTCOME_SUCCESS) sending->written = 0;
    if (err == OK && send->summary.zone_overrules)
        command_fail(
            sending->invocation, OUTCOME_SUCCESS,
            "note: this format usually has its times in UTC, but those without a zone were read as %s. If the sender writes "
            "UTC, leave out --zone",
            send->options.zone);
    const enum outcome printed = err == OK ? report_print(sending, &document) : outcome;
    sending->saving.used = send->summary.layout;
    if (err == OK && outcome == OUTCOME_SUCCESS && send->options.layout)
        outcome = layout_saving_end(&sending->saving, sending->invocation);
    client_close(&client);
    return outcome != OUTCOME_SUCCESS ? outcome : printed;
}

static enum outcome path_send(struct sending *sending) {
    const bool piped = strcmp(sending->path, "-") == 0;
    const int fd = piped ? STDIN_FILENO : open(sending->path, O_RDONLY | O_CLOEXEC);
    struct source source;
    if (fd < 0) return command_fail(sending->invocation, OUTCOME_USAGE, "%s: %s", sending->path, strerror(errno));
    const enum err err = source_open(&source, fd, bytes_of(NULL, 0), sending->invocation);
    const enum outcome outcome =
        err == OK ? source_send(sending, &source)
                  : command_fail(sending->invocation, command_outcome(err), "%s: %s", sending->path, source.reason);
    if (err == OK) source_close(&source);
    if (!piped) close(fd);
    return outcome;
}

enum outcome notify_file(const struct invocation *invocation) {
    struct sending *sending = calloc(1, sizeof *sending);
    if (!sending) return command_fail(invocation, OUTCOME_INTERNAL, "out of memory");
    sending->invocation = invocation;
    sending->path = invocation->arguments[invocation->argument_count - 1];
    enum outcome outcome = sending_options(sending);
    if (outcome == OUTCOME_SUCCESS) outcome = reading_options(sending);
    if (outcome == OUTCOME_SUCCESS) outcome = out_choose(sending);
    if (outcome == OUTCOME_SUCCESS) outcome = path_send(sending);
    if (sending->out.file) outcome = private_file_finish(&sending->out, outcome);
    buf_free(&sending->line);
    buf_free(&sending->saving.text);
    layouts_free(&sending->layouts);
    free(sending);
    return outcome;
}
