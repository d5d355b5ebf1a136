/* The lines of a publication's report that concern one place of the input, or one agency: verdicts, notes, and a dry run's
   forecast. */
#include "node/cmd/publish/publish_report.h"

#include "node/base/log.h"
#include "node/cmd/cli/cmd.h"
#include "node/cmd/cli/terminal.h"
#include "node/cmd/publish/input_format.h"
#include "node/formats/json/document.h"
#include "node/formats/json/document_map.h"

#include <inttypes.h>
#include <stdio.h>

#define LISTED_MAX         20                 /* refusals on text output without --verbose */
#define REFUSALS_BYTES_MAX (64 * 1024 * 1024) /* of JSON that waits for the end; further ones are counted only */
#define NOTES_BYTES_MAX    (16 * 1024)

const char *publish_path_of(const struct work *work, const struct intake_place *place) {
    return work->folder ? misp_folder_path(work->folder, place->source) : work->path;
}

const char *publish_value_typed(const struct work *work, const struct intake_place *place) {
    const bool listed = work->invocation->command == &cmd_publish || work->invocation->command == &cmd_lint;
    return listed && place->line > 0 ? command_value_at(work->invocation, "value", place->line - 1) : NULL;
}

static const struct {
    const char *name, *words;
} states[] = {[PUBLISH_GOES] = {"goes", "may go"},
              [PUBLISH_KNOWN] = {"known", "known"},
              [PUBLISH_RECALLED] = {"recalled", "passed over"},
              [PUBLISH_REPLACED] = {"replaced", "passed over"},
              [PUBLISH_LEFT_OUT] = {"left-out", "left out"},
              [PUBLISH_REFUSED] = {"refused", "refused"}};

static void verdict_json(struct work *work, const struct publish_verdict *verdict) {
    const struct intake_place *place = verdict->place;
    const struct bytes id = verdict->id, rule = verdict->rule, reason = verdict->reason;
    struct json_out json = json_out_of(&work->refusals);
    if (work->refusals.size > REFUSALS_BYTES_MAX) {
        work->left_out++;
        return;
    }
    json.comma = work->refusals.size > 0;
    json_out_object(&json);
    if (work->send.dry)
        json_out_keys(&json, KEY("allow", (bool)(verdict->state <= PUBLISH_KNOWN)), KEY("state", states[verdict->state].name));
    json_out_keys(&json, KEY("file", publish_path_of(work, place)), KEY("line", place->line),
                  KEY_IF(place->sheet > 0, KEY("sheet", place->sheet)), KEY_IF(place->column > 0, KEY("column", place->column)));
    json_out_keys(&json, KEY("byte", place->byte_offset), KEY("index", place->index), id.size > 0 ? KEY("id", id) : KEY_NIL("id"),
                  rule.size > 0 ? KEY("rule", rule) : KEY_NIL("rule"), KEY("reason", reason));
    json_out_object_end(&json);
}

static void verdict_text(struct work *work, const struct publish_verdict *verdict) {
    const struct intake_place *place = verdict->place;
    const struct bytes id = verdict->id, rule = verdict->rule, reason = verdict->reason;
    char safe[2048], line[INTAKE_LINE_BYTES];
    struct buf *out = &work->refusals;
    if (work->listed == LISTED_MAX && !work->send.dry && !command_has(work->invocation, "verbose")) {
        work->left_out++;
        return;
    }
    progress_end(&work->progress);
    work->listed++;
    const char *typed = publish_value_typed(work, place);
    log_escape(safe, sizeof safe, bytes_of_text(typed ? typed : publish_path_of(work, place)));
    buf_put_format(out, "%s: %s", states[verdict->state].words, typed ? safe : intake_line_text(line, place));
    if (!typed && place->column > 0) buf_put_format(out, ", column %" PRIu64, place->column);
    if (!typed) buf_put_format(out, " (byte %" PRIu64 ") of %s", place->byte_offset, safe);
    if (id.size > 0) {
        log_escape(safe, sizeof safe, terminal_present() && verdict->item ? bytes_of_text(TITLE_OF(verdict->item)) : id);
        buf_put_format(out, ", %s", safe);
    }
    log_escape(safe, sizeof safe, reason);
    buf_put_format(out, ": %s", safe);
    if (rule.size > 0) {
        log_escape(safe, sizeof safe, rule);
        buf_put_format(out, " [%s]", safe);
    }
    buf_put_text(out, "\n");
    command_print_buf(out);
}

void publish_verdict_put(struct work *work, const struct publish_verdict *verdict) {
    (work->invocation->json ? verdict_json : publish_screen_wanted(work) ? publish_screen_add : verdict_text)(work, verdict);
}

void publish_note(struct work *work, const struct intake_place *place, const char *text) {
    char line[INTAKE_LINE_BYTES], whole[INTAKE_LINE_BYTES + 2 * INTAKE_REASON_BYTES], safe[2 * sizeof whole];
    struct json_out json = json_out_of(&work->notes);
    json.comma = work->notes.size > 0;
    snprintf(whole, sizeof whole, "%s: %s", intake_line_text(line, place), text);
    log_escape(safe, sizeof safe, bytes_of_text(whole));
    if (work->notes.size < NOTES_BYTES_MAX) json_out_text(&json, safe);
    if (command_has(work->invocation, "quiet")) return;
    progress_end(&work->progress);
    input_format_note(work->invocation, place, text);
}

/* --- a dry run, agency by agency --- */

static void name_put(void *context, struct bytes value) {
    struct buf *names = context;
    struct pack_reader reader = pack_reader_of(value);
    char safe[1024];
    log_escape(safe, sizeof safe, pack_read_str(&reader));
    buf_put_format(names, "%s%s", names->size > 0 ? ", " : ": ", safe);
}

static void agency_text(struct buf *out, struct bytes document) {
    static const struct {
        const char *key, *named, *words;
    } fates[] = {{"goes", "goes_named", "would go"},
                 {"replaced", "replaced_named", "would be replaced"},
                 {"recalled", "recalled_named", "would be recalled"},
                 {"refused", "refused_named", "would be refused"},
                 {"passed_over", "passed_over_named", "would be passed over"},
                 {"known", "known_named", "known already"}};
    char agency[256];
    log_escape(agency, sizeof agency, document_string(document, "agency"));
    for (size_t i = 0; i < countof(fates); i++) {
        const uint64_t count = document_number(document, fates[i].key);
        struct buf names = {0};
        if (count == 0) continue;
        const size_t named = document_each(document, fates[i].named, name_put, &names);
        buf_put_format(out, "At %s, %" PRIu64 " %s", agency, count, fates[i].words);
        buf_put(out, bytes_of_buf(&names));
        if (named > 0 && named < count) buf_put_format(out, " and %" PRIu64 " more", count - named);
        buf_put_text(out, "\n");
        buf_free(&names);
    }
}

void publish_rehearsal_text(const struct work *work, struct buf *out) {
    struct bytes rest = bytes_of_buf(&work->rehearsal);
    for (struct bytes one; (one = document_value(rest)).size > 0; rest = bytes_of(rest.data + one.size, rest.size - one.size))
        agency_text(out, one);
}

void publish_rehearsal_json(const struct work *work, struct json_out *json) {
    struct pack_reader documents = pack_reader_of(bytes_of_buf(&work->rehearsal));
    json_out_key(json, "forecast");
    json_out_array(json);
    while (documents.cursor.left > 0 && document_json(json, &documents) == OK) continue;
    json_out_array_end(json);
}
