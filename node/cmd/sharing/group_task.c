#include "node/cmd/sharing/group_task.h"

#include "gossip/statements/alert.h"
#include "node/base/clock.h"
#include "node/cmd/publish/cmd_publish.h"
#include "node/cmd/cli/dealing.h"
#include "node/cmd/publish/own_object.h"
#include "node/control/bodies.h"
#include "node/identity/trust_files.h"
#include "node/formats/json/document.h"

#include <string.h>

#define TASK_TEXT_BYTES_MAX 8192

struct new_task {
    const char *text, *agency, *of; /* of: in a report that a task is done, that task's id */
    const char *about;
    uint64_t due_ms, at_ms; /* the task's deadline, and the common time of action; 0: none */
    char agency_id[2 * AGENCY_ID_BYTES + 1];
    char uuid[UUID_CHARS + 1];
};

/* Looks up the agency that the task is for. Its name is local to this node, so the task carries its id. */
static enum outcome agency_read(const struct invocation *invocation, struct new_task *task) {
    struct card_file card = {0};
    if (!task->agency) return OUTCOME_SUCCESS;
    enum err err = trust_file_read(&card, invocation->dir, task->agency);
    if (err == OK) hex_encode(task->agency_id, bytes_of(card.card.agency.id, AGENCY_ID_BYTES));
    card_file_free(&card);
    return err == OK ? OUTCOME_SUCCESS
                     : command_usage(invocation, "--for %s: no trusted agency has that name; `comity trust list` shows them",
                                     task->agency);
}

static void object_write(struct buf *out, const struct new_task *task, uint64_t now_ms) {
    struct json_out json = json_out_of(out);
    own_object_begin(&json, TASK_TYPE, task->uuid, now_ms);
    own_object_text(&json, "state", task->of ? "done" : "open");
    own_object_text(&json, "task", task->of);
    own_object_text(&json, "for", task->agency);
    own_object_text(&json, "for_id", task->agency_id);
    own_object_time(&json, "due", task->due_ms);
    own_object_time(&json, "action_at", task->at_ms);
    own_object_text(&json, "about", task->about);
    own_object_text(&json, "description", task->text);
    json_out_object_end(&json);
}

/* Chooses the label and the marks of a group's task. Options come first. Otherwise the label is TLP:AMBER, or the strictest that
   the group allows if that is less strict, and purpose and retention are those that the members' agreements demand. The marks point
   into `terms`. */
static enum outcome marks_find(const struct invocation *invocation, struct buf *terms, enum tlp *label, struct marks *marks) {
    enum tlp most;
    *label = TLP_AMBER;
    *marks = (struct marks){.legal_basis = dealing_value(invocation, "legal-basis"),
                            .personal = command_has(invocation, "personal"),
                            .police = command_has(invocation, "police-data")};
    enum outcome outcome = dealing_label(invocation, "tlp", label);
    if (outcome == OUTCOME_SUCCESS) outcome = dealing_moment(invocation, "retain-until", true, &marks->retain_until_ms);
    if (outcome == OUTCOME_SUCCESS)
        outcome = client_fetch(invocation, QUESTION(GROUP, ask_named, bytes_of_text("terms"), asked_text(invocation->arguments[1])),
                               terms);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    const struct bytes document = bytes_of_buf(terms);
    const struct bytes purpose =
        command_has(invocation, "purpose") ? dealing_value(invocation, "purpose") : document_string(document, "purpose");
    if (!command_has(invocation, "tlp") && tlp_parse(&most, document_string(document, "tlp_max")) && most < *label) *label = most;
    if (marks->retain_until_ms == 0) marks->retain_until_ms = document_number(document, "retain_until_ms");
    SCOPED struct buf encoded = {0};
    const bool good = (purpose.size == 0 || marks_names_add(&marks->purposes, purpose) == OK) &&
                      (marks_empty(marks) || marks_write(&encoded, marks) == OK);
    return good ? OUTCOME_SUCCESS
                : command_usage(invocation, "a task's --purpose and --legal-basis have at most %d bytes and no control characters",
                                MARKS_NAME_BYTES_MAX);
}

static enum outcome publish(const struct invocation *invocation, struct new_task *task) {
    struct buf object = {0}, to = {0}, terms = {0};
    struct audience_request request = {0};
    struct marks marks;
    uint64_t now_ms = clock_wall_ms();
    enum outcome outcome = marks_find(invocation, &terms, &request.tlp, &marks);
    if (outcome == OUTCOME_SUCCESS) outcome = audience_source_option(invocation, &request.own_source);
    if (outcome == OUTCOME_SUCCESS)
        outcome = own_object_id(invocation, bytes_of_text(task->of ? task->of : task->text), now_ms, task->uuid);
    if (outcome != OUTCOME_SUCCESS) {
        buf_free(&terms);
        return outcome;
    }
    object_write(&object, task, now_ms);
    buf_put_format(&to, "group:%s", invocation->arguments[1]);
    buf_put_u8(&to, 0);
    request.to = (const char *)to.data;
    outcome = to.failed
                  ? command_fail(invocation, OUTCOME_INTERNAL, "%s", err_text(ERR_MEMORY))
                  : own_object_publish(invocation, (struct publish_task){.request = &request, .marks = &marks, .path = "the task"},
                                       &object, "Task " TASK_TYPE, task->uuid);
    buf_free(&object);
    buf_free(&to);
    buf_free(&terms);
    return outcome;
}

enum outcome group_task(const struct invocation *invocation) {
    struct new_task task = {.text = command_value(invocation, "text"), .agency = command_value(invocation, "for")};
    if (!task.text || !*task.text || strlen(task.text) > TASK_TEXT_BYTES_MAX || !pack_utf8_valid(bytes_of_text(task.text)))
        return command_usage(invocation, "describe the task: --text TEXT, at most %d bytes", TASK_TEXT_BYTES_MAX);
    task.about = command_value(invocation, "about");
    enum outcome outcome = own_object_about_check(invocation);
    if (outcome == OUTCOME_SUCCESS) outcome = dealing_moment(invocation, "deadline", true, &task.due_ms);
    if (outcome == OUTCOME_SUCCESS) outcome = dealing_moment(invocation, "at", false, &task.at_ms);
    if (outcome == OUTCOME_SUCCESS && task.at_ms && (task.due_ms || task.agency))
        outcome = command_usage(
            invocation, "--at is the common time of action, for all members: it cannot be combined with --deadline or --for");
    if (outcome == OUTCOME_SUCCESS) outcome = agency_read(invocation, &task);
    return outcome == OUTCOME_SUCCESS ? publish(invocation, &task) : outcome;
}

enum outcome group_done(const struct invocation *invocation) {
    struct new_task task = {.text = command_value(invocation, "text"), .of = invocation->arguments[2]};
    if (strncmp(task.of, TASK_TYPE "--", strlen(TASK_TYPE "--")) != 0 ||
        !uuid_valid(bytes_of_text(task.of + strlen(TASK_TYPE "--"))))
        return command_usage(invocation, "%s is not a task: `comity group plan %s` shows them", task.of, invocation->arguments[1]);
    return publish(invocation, &task);
}
