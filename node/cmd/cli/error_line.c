#include "node/cmd/cli/error_line.h"

#include "gossip/codec/pack.h"
#include "node/base/log.h"
#include "node/formats/json/document_map.h"
#include "node/refusals/refusal.h"

#include <stdio.h>

static const struct {
    const char *id, *text;
} by_outcome[] = {
    [OUTCOME_NOT_FOUND] = {"general.not-found", NULL},
    [OUTCOME_USAGE] = {"command.usage", "the command line is not valid"},
    [OUTCOME_REFUSED] = {"command.refused", "some or all of it was refused"},
    [OUTCOME_NOT_RUNNING] = {"command.not-running", "the node does not run"},
    [OUTCOME_INTERNAL] = {"general.failed", "the command could not do it"},
};

/* A command may go on after an error, and the worst outcome counts. So each outcome keeps its own message. */
static struct noted {
    char text[COMMAND_MESSAGE_BYTES];
    const char *id; /* null: the node gave no refusal */
    struct refusal refusal;
} noted[OUTCOME_INTERNAL + 1];
static bool line_wanted;

void error_line_begin(bool wanted) { line_wanted = wanted; }

void error_line_note(enum outcome outcome, const char *text) {
    noted[outcome] = (struct noted){0};
    snprintf(noted[outcome].text, sizeof noted[outcome].text, "%s", text);
    pack_utf8_mend(noted[outcome].text);
}

void error_line_refusal(enum outcome outcome, const struct refusal *refusal, enum err err) {
    noted[outcome].id = refusal_id(refusal, err);
    noted[outcome].refusal = *refusal;
}

void error_line_print(enum outcome outcome) {
    const struct noted *last = &noted[outcome];
    const char *text = last->text[0] ? last->text : by_outcome[outcome].text;
    if (!line_wanted || outcome == OUTCOME_SUCCESS || !text) return;
    SCOPED struct buf line = {0}, shown = {0};
    struct json_out json = json_out_of(&line);
    json_out_object(&json);
    json_out_keys(&json, KEY("error", text), KEY("id", last->id ? last->id : by_outcome[outcome].id));
    json_out_key(&json, "values");
    refusal_values_json(&json, &last->refusal);
    json_out_keys(&json, KEY("exit_code", (uint64_t)outcome));
    json_out_object_end(&json);
    json_out_line(&json);
    const struct buf *out = log_reveal(&shown, bytes_of_buf(&line)) ? &shown : &line;
    if (!line.failed && !shown.failed) fwrite(out->data, 1, out->size, stderr);
}
