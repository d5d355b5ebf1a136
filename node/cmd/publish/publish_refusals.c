/* The lines of a publication's report that concern one place of the input: refusals and notes. */
#include "node/cmd/publish/publish_report.h"

#include "node/base/log.h"
#include "node/cmd/publish/input_format.h"
#include "node/formats/json/document_map.h"

#include <inttypes.h>
#include <stdio.h>

#define LISTED_MAX         20                 /* refusals on text output without --verbose */
#define REFUSALS_BYTES_MAX (64 * 1024 * 1024) /* of JSON that waits for the end; further ones are counted only */
#define NOTES_BYTES_MAX    (16 * 1024)

const char *publish_path_of(const struct work *work, const struct intake_place *place) {
    return work->folder ? misp_folder_path(work->folder, place->source) : work->path;
}

static void refusal_json(struct work *work, const struct intake_place *place, struct bytes id, struct bytes rule,
                         struct bytes reason, bool allow) {
    struct json_out json = json_out_of(&work->refusals);
    if (work->refusals.size > REFUSALS_BYTES_MAX) {
        work->left_out++;
        return;
    }
    json.comma = work->refusals.size > 0;
    json_out_object(&json);
    if (work->lint) json_out_keys(&json, KEY("allow", allow));
    json_out_keys(&json, KEY("file", publish_path_of(work, place)), KEY("line", place->line),
                  KEY_IF(place->sheet > 0, KEY("sheet", place->sheet)), KEY_IF(place->column > 0, KEY("column", place->column)));
    json_out_keys(&json, KEY("byte", place->byte_offset), KEY("index", place->index), id.size > 0 ? KEY("id", id) : KEY_NIL("id"),
                  rule.size > 0 ? KEY("rule", rule) : KEY_NIL("rule"), KEY("reason", reason));
    json_out_object_end(&json);
}

static void refusal_text(struct work *work, const struct intake_place *place, struct bytes id, struct bytes rule,
                         struct bytes reason, bool allow) {
    char safe[2048], line[INTAKE_LINE_BYTES];
    struct buf *out = &work->refusals;
    if (work->listed == LISTED_MAX && !work->lint && !command_has(work->invocation, "verbose")) {
        work->left_out++;
        return;
    }
    progress_end(&work->progress);
    work->listed++;
    log_escape(safe, sizeof safe, bytes_of_text(publish_path_of(work, place)));
    buf_put_format(out, "%s: %s", allow ? "may go" : "refused", intake_line_text(line, place));
    if (place->column > 0) buf_put_format(out, ", column %" PRIu64, place->column);
    buf_put_format(out, " (byte %" PRIu64 ") of %s", place->byte_offset, safe);
    if (id.size > 0) {
        log_escape(safe, sizeof safe, id);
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

void publish_refusal(struct work *work, const struct intake_place *place, struct bytes id, struct bytes rule, struct bytes reason,
                     bool allow) {
    (work->invocation->json ? refusal_json : refusal_text)(work, place, id, rule, reason, allow);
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
