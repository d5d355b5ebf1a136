#include "node/cmd/publish/lint_alone.h"
#include "node/formats/json/document_map.h"

#include "node/base/clock.h"
#include "node/base/log.h"
#include "node/cmd/publish/input_format.h"
#include "node/cmd/cli/setup.h"
#include "node/cmd/cli/textfile.h"
#include "node/cmd/publish/source.h"
#include "node/cmd/publish/table_options.h"
#include "node/formats/values/observable.h"

#include <errno.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define CHUNK_BYTES (256 * 1024)
#define LISTED_MAX  20 /* the most refusals that are listed without --verbose */

struct reading {
    const struct invocation *invocation;
    struct buf out, columns, refusals;
    uint64_t objects, values[OBSERVABLE_KIND_COUNT], refused;
};

static enum err on_accept(void *context, const struct item *item, const struct intake_place *place) {
    struct reading *reading = context;
    (void)place;
    reading->objects++;
    for (size_t i = 0; i < item->observable_count; i++) reading->values[item->observables[i].kind] += !observable_doubles(item, i);
    return OK;
}

static void on_refuse(void *context, const struct intake_place *place, const char *id, const char *reason) {
    struct reading *reading = context;
    char safe[1024];
    (void)id;
    reading->refused++;
    if (reading->refused > LISTED_MAX && !command_has(reading->invocation, "verbose")) return;
    if (!reading->invocation->json) {
        log_escape(safe, sizeof safe, bytes_of_text(reason));
        buf_put_format(&reading->refusals, "refused: line %" PRIu64 ": %s\n", place->line, safe);
        return;
    }
    struct json_out json = json_out_of(&reading->refusals);
    json.comma = reading->refusals.size > 0;
    json_out_map(&json, KEY("line", place->line), KEY("reason", reason));
}

static void on_note(void *context, const struct intake_place *place, const char *text) {
    const struct reading *reading = context;
    if (!command_has(reading->invocation, "quiet"))
        command_fail(reading->invocation, OUTCOME_SUCCESS, "note: line %" PRIu64 ": %s", place->line, text);
}

static void on_layout(void *context, const struct table *table) {
    struct reading *reading = context;
    struct json_out json = json_out_of(&reading->columns);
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
    buf_put_format(out, "%" PRIu64 " objects, %" PRIu64 " refused (%s)", reading->objects, reading->refused,
                   intake_format_name(format));
    for (int kind = 1; kind < OBSERVABLE_KIND_COUNT; kind++)
        if (reading->values[kind] > 0)
            buf_put_format(out, ", %s %" PRIu64, observable_kind_name((enum observable_kind)kind), reading->values[kind]);
    buf_put_text(out, ". Nothing was published; --to or --to-all asks the node, too.\n");
    if (reading->objects == 0 && reading->refused > 0) input_format_prose(out, format);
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
    json_out_key(&json, "refusals");
    json_out_array(&json);
    if (reading->refusals.size > 0) json_out_raw(&json, bytes_of_buf(&reading->refusals));
    json_out_array_end(&json);
    json_out_object_end(&json);
    json_out_line(&json);
}

static enum outcome file_read(struct reading *reading, int fd, struct intake *intake, const char *path) {
    uint8_t *chunk = malloc(CHUNK_BYTES);
    struct textfile file = {.fd = fd, .table = true, .bytes_max = SOURCE_UNPACKED_MAX};
    enum err err = chunk && intake ? OK : ERR_MEMORY;
    for (size_t got = 1; err == OK && got > 0;) {
        err = textfile_read(&file, chunk, CHUNK_BYTES, &got);
        if (err != OK) on_refuse(reading, &(struct intake_place){.line = 1}, NULL, file.reason);
        if (err == OK) err = got > 0 ? intake_feed(intake, bytes_of(chunk, got)) : intake_finish(intake);
    }
    textfile_close(&file);
    free(chunk);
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
    struct column_choices choices;
    struct intake_options options = {.now_ms = clock_wall_ms(),
                                     .columns = &choices,
                                     .context = &reading,
                                     .accept = on_accept,
                                     .refuse = on_refuse,
                                     .note = on_note,
                                     .layout = on_layout};
    enum outcome outcome = table_options(invocation, &choices);
    if (outcome == OUTCOME_SUCCESS) outcome = input_format(invocation, &options.format);
    int fd;
    if (outcome == OUTCOME_SUCCESS) outcome = setup_input(invocation, path, &fd);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    bool standard = fd == STDIN_FILENO;
    struct intake *intake = intake_new(&options);
    outcome = file_read(&reading, fd, intake, standard ? "standard input" : path);
    if (outcome == OUTCOME_SUCCESS || outcome == OUTCOME_REFUSED) {
        if (invocation->json)
            report_json(&reading, intake_format(intake));
        else
            report_text(&reading, intake_format(intake));
        command_print_buf(&reading.out);
    }
    intake_free(intake);
    buf_free(&reading.out);
    buf_free(&reading.columns);
    buf_free(&reading.refusals);
    if (!standard) close(fd);
    return outcome;
}
