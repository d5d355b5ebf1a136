#include "node/cmd/publish/lint_alone.h"
#include "node/cmd/cli/dealing.h"
#include "node/cmd/publish/layout_options.h"
#include "node/cmd/publish/marking_questions.h"
#include "node/cmd/publish/preview.h"
#include "node/formats/json/document_map.h"

#include "node/base/clock.h"
#include "node/base/log.h"
#include "node/cmd/publish/budget_options.h"
#include "node/cmd/publish/input_format.h"
#include "node/cmd/cli/setup.h"
#include "node/formats/account.h"
#include "node/formats/stix/stixcheck.h"
#include "node/formats/table/survey.h"
#include "node/cmd/publish/source.h"
#include "node/cmd/publish/marking_options.h"
#include "node/cmd/publish/table_options.h"
#include "node/formats/values/observable.h"
#include "node/formats/table/victims.h"

#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define LISTED_MAX 20 /* the most refusals that are listed without --verbose */

struct reading {
    const struct invocation *invocation;
    struct buf out, columns, refusals;
    struct account account;
    uint64_t objects, values[OBSERVABLE_KIND_COUNT], refused, now_ms;
    struct derived derived;
    struct stixcheck *check; /* with --strict */
    struct marking_talk talk;
    struct column_choices choices;
    struct layouts layouts;
    struct layout_saving saving;
    struct buf references; /* scratch */
    bool victims;          /* a row was refused as a victim's, which has its own advice too */
    bool complete;         /* the input was read to its end; if it is refused as a whole, the reason has its own advice */
};

static void on_refuse(void *context, const struct intake_place *place, const char *id, const char *reason) {
    struct reading *reading = context;
    char safe[1024], line[INTAKE_LINE_BYTES];
    (void)id;
    reading->victims |= victims_placed(place);
    if (!account_refusal(&reading->account, place->sound, command_has(reading->invocation, "edition"))) return;
    reading->refused++;
    if (reading->refused > LISTED_MAX && !command_has(reading->invocation, "verbose")) return;
    if (!reading->invocation->json) {
        log_escape(safe, sizeof safe, bytes_of_text(reason));
        buf_put_format(&reading->refusals, "refused: %s: %s\n", intake_line_text(line, place), safe);
        return;
    }
    struct json_out json = json_out_of(&reading->refusals);
    json.comma = reading->refusals.size > 0;
    json_out_map(&json, KEY("line", place->line), KEY_IF(place->sheet > 0, KEY("sheet", place->sheet)), KEY("reason", reason));
}

/* What `comity publish` refuses whatever the node holds and whoever the recipients are; null: it does not. */
static const char *objection(struct reading *reading, const struct item *item, struct intake_place *place, char *reason) {
    if (item->valid_until_ms != 0 && item->valid_until_ms <= reading->now_ms) {
        place->sound = ACCOUNT_EXPIRED;
        return "valid_until has passed: an expired object is not published";
    }
    if (reading->check && !place->generated && !place->converted && !stixcheck_valid(reading->check, item, place->shape, reason))
        return reason;
    buf_clear(&reading->references);
    return derived_refuses(&reading->derived, item, place, &reading->references, reason) ? reason : NULL;
}

static enum err on_accept(void *context, const struct item *item, const struct intake_place *place) {
    struct reading *reading = context;
    struct intake_place here = *place;
    char room[DERIVED_REASON_BYTES + STIXCHECK_REASON_BYTES];
    const char *reason = objection(reading, item, &here, room);
    if (reason) {
        on_refuse(context, &here, NULL, reason);
        return OK;
    }
    reading->objects++;
    for (size_t i = 0; i < item->observable_count; i++) reading->values[item->observables[i].kind] += !observable_doubles(item, i);
    return OK;
}

static void on_unsure(void *context, const struct intake_place *place, struct bytes id, const struct intake_unsure *unsure,
                      size_t count) {
    char reason[2 * INTAKE_REASON_BYTES];
    (void)id;
    (void)count;
    snprintf(reason, sizeof reason, "the marking \"%.*s\" is not understood: --marking says what it means",
             (int)(unsure->name.size < 200 ? unsure->name.size : 200), (const char *)unsure->name.data);
    on_refuse(context, place, NULL, reason);
}

static void on_note(void *context, const struct intake_place *place, const char *text) {
    const struct reading *reading = context;
    if (!command_has(reading->invocation, "quiet")) input_format_note(reading->invocation, place, text);
}

static void on_leave_out(void *context, const struct intake_place *place, const char *reason, uint64_t count) {
    (void)place;
    left_out_add(&((struct reading *)context)->account.left, reason, count);
}

static void on_layout(void *context, const struct table *table) {
    struct reading *reading = context;
    struct json_out json = json_out_of(&reading->columns);
    if (command_has(reading->invocation, "save-layout")) layout_saving_table(&reading->saving, table, &reading->choices);
    if (table->refused) return;
    if (reading->invocation->json) buf_clear(&reading->columns); /* of several tables, JSON has the last */
    if (reading->invocation->json)
        table_options_json(&json, table);
    else
        table_options_text(&reading->columns, table);
}

static void report_text(struct reading *reading, enum intake_format format) {
    struct buf *out = &reading->out;
    buf_put(out, bytes_of_buf(&reading->columns));
    buf_put(out, bytes_of_buf(&reading->refusals));
    if (reading->refused > LISTED_MAX && !command_has(reading->invocation, "verbose"))
        buf_put_format(out, "... and %" PRIu64 " more refusals; --verbose lists all\n", reading->refused - LISTED_MAX);
    account_text(out, &reading->account);
    buf_put_format(out, "%" PRIu64 " objects, %" PRIu64 " refused (%s)", reading->objects, reading->refused,
                   intake_format_name(format));
    for (int kind = 1; kind < OBSERVABLE_KIND_COUNT; kind++)
        if (reading->values[kind] > 0)
            buf_put_format(out, ", %s %" PRIu64, observable_kind_name((enum observable_kind)kind), reading->values[kind]);
    buf_put_text(out, ". Nothing was published; --to or --to-all asks the node, too.\n");
    if (reading->complete && !reading->victims && reading->objects == 0 && reading->refused > 0) input_format_prose(out, format);
}

static void report_json(struct reading *reading, enum intake_format format) {
    struct json_out json = json_out_of(&reading->out);
    json_out_object(&json);
    json_out_keys(&json, KEY("format", intake_format_name(format)), KEY("objects_read", reading->objects),
                  KEY("refused", reading->refused));
    json_out_key(&json, "values");
    json_out_object(&json);
    for (int kind = 1; kind < OBSERVABLE_KIND_COUNT; kind++) {
        json_out_keys(&json, KEY(observable_kind_name((enum observable_kind)kind), reading->values[kind]));
    }
    json_out_object_end(&json);
    if (reading->columns.size > 0) {
        buf_put_u8(&reading->out, ',');
        buf_put(&reading->out, bytes_of_buf(&reading->columns));
    }
    account_json(&json, &reading->account);
    json_out_key(&json, "refusals");
    json_out_array(&json);
    if (reading->refusals.size > 0) json_out_raw(&json, bytes_of_buf(&reading->refusals));
    json_out_array_end(&json);
    json_out_object_end(&json);
    json_out_line(&json);
}

static enum outcome file_read(struct reading *reading, int fd, struct intake_options options, const char *path,
                              enum intake_format *format) {
    struct source source;
    struct survey survey = {0};
    enum err err = source_open(&source, fd, bytes_of(NULL, 0), reading->invocation);
    struct marks marks;
    if (err == OK && !source_apply(&source, reading->invocation->arguments[0], &options, &marks, &reading->choices)) {
        source_close(&source);
        err = ERR_FORMAT;
    }
    if (err != OK) on_refuse(reading, &(struct intake_place){.line = 1}, NULL, source.reason);
    enum outcome outcome = OUTCOME_SUCCESS;
    if (err == OK) {
        outcome = preview(&reading->derived, &survey, reading->invocation, &options, &source, path, true);
        if (reading->derived.put_off) reading->derived.active = false;
        if (outcome == OUTCOME_SUCCESS) err = intake_read(&options, source_input(&source), format);
        source_close(&source);
    }
    survey_free(&survey);
    reading->complete = err == OK;
    if (outcome != OUTCOME_SUCCESS) return outcome;
    if (err == ERR_IO) return command_fail(reading->invocation, OUTCOME_INTERNAL, "reading %s: %s", path, strerror(errno));
    if (err == ERR_MEMORY) return command_fail(reading->invocation, OUTCOME_INTERNAL, "%s", err_text(err));
    return err != OK || reading->refused > 0 ? OUTCOME_REFUSED : OUTCOME_SUCCESS;
}

bool lint_alone_asked(const struct invocation *invocation) {
    return !command_has(invocation, "to") && !command_has(invocation, "to-all") && !command_has(invocation, "misp-feed");
}

enum outcome lint_alone(const struct invocation *invocation) {
    const char *path = invocation->arguments[0];
    struct reading reading = {.invocation = invocation};
    struct marks marks;
    struct budget budget;
    struct intake_options options = {.now_ms = clock_wall_ms(),
                                     .columns = &reading.choices,
                                     .budget = &budget,
                                     .context = &reading,
                                     .accept = on_accept,
                                     .refuse = on_refuse,
                                     .unsure = on_unsure,
                                     .answers = &reading.talk.answers,
                                     .source = marking_talk_source(invocation, path),
                                     .note = on_note,
                                     .leave_out = on_leave_out,
                                     .layout = on_layout};
    enum outcome outcome = table_options(invocation, &reading.choices, &reading.layouts);
    if (outcome == OUTCOME_SUCCESS) outcome = budget_options(invocation, &budget);
    if (outcome == OUTCOME_SUCCESS) outcome = input_format(invocation, &options.format);
    if (outcome == OUTCOME_SUCCESS) outcome = marking_options(invocation, &marks);
    if (outcome == OUTCOME_SUCCESS && !marks_empty(&marks)) options.marks = &marks;
    if (outcome == OUTCOME_SUCCESS) outcome = table_options_age(invocation, &options);
    if (outcome == OUTCOME_SUCCESS) outcome = dealing_label(invocation, "tlp", &options.tlp);
    if (outcome == OUTCOME_SUCCESS) outcome = marking_talk_open(&reading.talk, invocation);
    int fd;
    if (outcome == OUTCOME_SUCCESS) outcome = setup_input(invocation, path, &fd);
    if (outcome != OUTCOME_SUCCESS) {
        marking_talk_close(&reading.talk);
        layouts_free(&reading.layouts);
        return outcome;
    }
    reading.now_ms = options.now_ms;
    if (command_has(invocation, "strict")) reading.check = stixcheck_new();
    bool standard = fd == STDIN_FILENO;
    enum intake_format format = INTAKE_AUTO;
    outcome = file_read(&reading, fd, options, standard ? "standard input" : path, &format);
    if (outcome == OUTCOME_SUCCESS || outcome == OUTCOME_REFUSED) {
        if (invocation->json)
            report_json(&reading, format);
        else
            report_text(&reading, format);
        command_print_buf(&reading.out);
        command_show();
        const enum outcome saved =
            command_has(invocation, "save-layout") ? layout_saving_end(&reading.saving, invocation) : outcome;
        if (saved != OUTCOME_SUCCESS) outcome = saved;
    }
    marking_talk_close(&reading.talk);
    derived_free(&reading.derived);
    stixcheck_free(reading.check);
    layouts_free(&reading.layouts);
    buf_free(&reading.saving.text);
    buf_free(&reading.references);
    buf_free(&reading.out);
    buf_free(&reading.columns);
    buf_free(&reading.refusals);
    if (!standard) close(fd);
    return outcome;
}
