#include "node/cmd/sharing/request_answer.h"

#include "node/base/clock.h"
#include "node/cmd/cli/dealing.h"
#include "node/cmd/cli/file_parts.h"
#include "node/cmd/cli/textfile.h"
#include "node/cmd/cli/own_records.h"
#include "node/cmd/publish/marking_options.h"
#include "node/cmd/publish/own_object.h"
#include "node/control/requests_sharing.h"
#include "node/formats/json/document.h"
#include "node/formats/markings/marking.h"
#include "node/formats/stix/request_object.h"

#include <stdio.h>

/* The request that is answered: who asked (it must be pinned here still, or nothing can be sealed to it), and under which marks. */
struct answered {
    char asker[256];
    char id[REQUEST_OBJECT_ID_BYTES]; /* as the answer's file or note names it */
    enum tlp tlp;
    struct marks marks;
    uint8_t encoded[MARKS_BYTES_MAX]; /* holds the texts of `marks` */
};

static enum outcome answered_find(const struct invocation *invocation, struct answered *out) {
    SCOPED struct buf document = {0};
    enum outcome outcome = client_fetch(
        invocation, QUESTION(REQUEST, ask_numbered, VERB_REQUEST_ASKER, bytes_of_text(invocation->arguments[1])), &document);
    if (outcome == OUTCOME_SUCCESS) {
        struct bytes name = document_string(bytes_of_buf(&document), "asker");
        uint8_t id[INQUIRY_ID_BYTES] = {0};
        bool good = name.size > 0 && name.size < sizeof out->asker &&
                    hex_decode(id, sizeof id, document_string(bytes_of_buf(&document), "id"));
        (void)request_object_id_of(out->id, id);
        if (!tlp_parse(&out->tlp, document_string(bytes_of_buf(&document), "tlp"))) out->tlp = TLP_AMBER;
        if (good) snprintf(out->asker, sizeof out->asker, "%.*s", (int)name.size, (const char *)name.data);
        outcome = good ? file_parts_marks_read(invocation, bytes_of_buf(&document), out->encoded, &out->marks)
                       : command_fail(invocation, OUTCOME_INTERNAL, "the node's answer cannot be read");
    }
    return outcome;
}

/* --- the parts of an answer --- */

static enum outcome objects_publish(const struct invocation *invocation, const struct publish_task *task) {
    const uint64_t before = task->ids->count + task->ids->left_out;
    enum outcome outcome = publish_run(invocation, task);
    if (outcome == OUTCOME_REFUSED)
        return command_fail(invocation, outcome, "the request stays open: part of its answer was refused");
    if (outcome != OUTCOME_SUCCESS || task->ids->count + task->ids->left_out > before) return outcome;
    return command_fail(invocation, OUTCOME_REFUSED, "%s contains no object: the request is not answered", task->path);
}

static enum outcome records_collect(const struct invocation *invocation, struct bytes legal_basis, struct buf *bundle) {
    struct client client = {.link.channel.fd = -1};
    enum outcome outcome = client_open(&client, invocation);
    if (outcome == OUTCOME_SUCCESS) outcome = own_records_bundle(&client, legal_basis, bundle);
    client_close(&client);
    return outcome;
}

static enum outcome note_write(const struct invocation *invocation, struct buf *out, struct bytes words, const char *answers) {
    struct json_out json = json_out_of(out);
    char uuid[UUID_CHARS + 1];
    const uint64_t now_ms = clock_wall_ms();
    enum outcome outcome = own_object_id(invocation, words, now_ms, uuid);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    own_object_begin(&json, OWN_NOTE_TYPE, uuid, now_ms);
    json_out_keys(&json, KEY("description", words), KEY(REQUEST_ANSWERED_KEY, answers));
    json_out_object_end(&json);
    return out->failed ? command_fail(invocation, OUTCOME_INTERNAL, "%s", err_text(ERR_MEMORY)) : OUTCOME_SUCCESS;
}

/* A note stands in for the reply's own words, which would have all restrictions of the request. The options may change the purposes
   and the retention (file_parts_inherit). */
static enum outcome note_protect(const struct invocation *invocation, const struct answered *answered, struct marks *marks) {
    struct marks asked = answered->marks;
    asked.purposes = marks->purposes;
    asked.retain_until_ms = marks->retain_until_ms;
    if (marking_derive(marks, &asked)) return OUTCOME_SUCCESS;
    return command_fail(invocation, OUTCOME_REFUSED, "the request stays open: these options contradict its conditions of use");
}

/* --- the whole answer --- */

static enum outcome words_read(const struct invocation *invocation, struct bytes *words) {
    const bool objects = invocation->argument_count > 2 || command_has(invocation, "record");
    const bool none = command_has(invocation, "none"), text = command_has(invocation, "text");
    if (none && (objects || text || words->size > 0))
        return command_usage(invocation, "--none says \"%s\" and nothing else; to say more, use --text", INQUIRY_NO_RECORD);
    if (text && words->size > 0) return command_usage(invocation, "give the answer's words with --text, without --reason");
    if (none) *words = bytes_of_text(INQUIRY_NO_RECORD);
    if (text) *words = dealing_value(invocation, "text");
    if (words->size > INQUIRY_TEXT_BYTES_MAX || !pack_utf8_valid(*words))
        return command_usage(invocation, "--text has at most %d bytes of UTF-8; send a longer answer as FILE --file",
                             INQUIRY_TEXT_BYTES_MAX);
    if (invocation->argument_count == 2 && command_has(invocation, "file"))
        return command_usage(invocation, "--file needs the FILE as an argument");
    if (objects || words->size > 0) return OUTCOME_SUCCESS;
    return command_usage(invocation, "give the answer: --text TEXT, --none, --record RECORD, or a FILE");
}

enum outcome request_answer_make(const struct invocation *invocation, struct request_answer_made *out) {
    struct answered answered = {0};
    struct marks marks = {0};
    struct outer_label label = {0};
    SCOPED struct buf file = {0}, records = {0}, note = {0};
    struct audience_request request = {.to = answered.asker};
    const char *path = invocation->argument_count > 2 ? invocation->arguments[2] : NULL;
    enum outcome outcome = words_read(invocation, &out->words);
    if (outcome == OUTCOME_SUCCESS) outcome = dealing_label(invocation, "tlp", &request.tlp);
    if (outcome == OUTCOME_SUCCESS) outcome = audience_source_option(invocation, &request.own_source);
    if (outcome == OUTCOME_SUCCESS) outcome = marking_options(invocation, &marks);
    if (outcome == OUTCOME_SUCCESS) outcome = answered_find(invocation, &answered);
    if (outcome == OUTCOME_SUCCESS) outcome = file_parts_option(invocation, path ? path : "", answered.id, &file, &label);
    const bool recorded = command_has(invocation, "record");
    /* The answer's text normally travels in the reply message, under the request's label and marks. If it is long, or the options
       give it a stricter label or any marks, it is published as an object instead. */
    const bool protected = outcome == OUTCOME_SUCCESS && (request.tlp > answered.tlp || !marks_empty(&marks));
    const bool worded = command_has(invocation, "text") || command_has(invocation, "none") || (!path && !recorded);
    if (outcome == OUTCOME_SUCCESS && worded && (protected || out->words.size > INQUIRY_WORD_BYTES_MAX)) {
        outcome = note_write(invocation, &note, out->words, answered.id);
        out->words = bytes_of(NULL, 0);
    }
    if (outcome == OUTCOME_SUCCESS) {
        file_parts_inherit(&marks, &answered.marks);
        marks.personal |= command_has(invocation, "about");
    }
    struct marks of_file = marks;
    uint8_t linked[MARKS_BYTES_MAX];
    if (!command_has(invocation, "retain-until")) of_file.retain_until_ms = 0;
    if (outcome == OUTCOME_SUCCESS) outcome = file_parts_conditions(invocation, "linked-to", &of_file, linked);
    /* An answer is kept no longer than its request. */
    if (of_file.retain_until_ms == 0 || (marks.retain_until_ms != 0 && marks.retain_until_ms < of_file.retain_until_ms))
        of_file.retain_until_ms = marks.retain_until_ms;
    if (outcome == OUTCOME_SUCCESS && recorded) outcome = records_collect(invocation, marks.legal_basis, &records);
    struct publish_task task = {
        .request = &request, .marks = &of_file, .path = path, .data = bytes_of_buf(&file), .ids = &out->ids};
    /* An answer is never labelled lower than its question. Objects that bring their own labels may be published already. */
    if (file.size > 0 || request.tlp != TLP_NONE) request.tlp = tlp_stricter(request.tlp, answered.tlp);
    if (outcome == OUTCOME_SUCCESS && file.size > 0) outcome = file_parts_bind_at(invocation, path, &label, request.tlp, &of_file);
    task.basis_yields = !command_has(invocation, "legal-basis");
    task.case_yields = !command_has(invocation, "case");
    task.whole = file.size > 0;
    if (outcome == OUTCOME_SUCCESS && path) outcome = objects_publish(invocation, &task);
    request.tlp = tlp_stricter(request.tlp, answered.tlp);
    task.whole = false;
    task.marks = &marks;
    task.path = "the own records";
    task.data = bytes_of_buf(&records);
    if (outcome == OUTCOME_SUCCESS && records.size > 0) outcome = objects_publish(invocation, &task);
    task.path = "the answer";
    task.data = bytes_of_buf(&note);
    if (outcome == OUTCOME_SUCCESS && note.size > 0) outcome = note_protect(invocation, &answered, &marks);
    if (outcome == OUTCOME_SUCCESS && note.size > 0) outcome = objects_publish(invocation, &task);
    if (outcome == OUTCOME_SUCCESS && out->ids.left_out > 0)
        command_fail(invocation, OUTCOME_SUCCESS, "note: the answer names the first %d objects only; all were published",
                     PUBLISH_IDS_MAX);
    return outcome;
}
