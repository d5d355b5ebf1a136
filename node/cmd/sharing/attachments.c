#include "node/cmd/sharing/attachments.h"

#include "node/cmd/cli/file_parts.h"
#include "node/cmd/publish/own_object.h"

enum outcome attachments_read(const struct invocation *invocation, struct attachments *files) {
    enum outcome outcome = OUTCOME_SUCCESS;
    char id[FILE_ID_BYTES];
    const char *path;
    while (outcome == OUTCOME_SUCCESS && (path = command_value_at(invocation, "attach", files->count))) {
        if (files->count == ATTACHMENTS_MAX)
            return command_usage(invocation, "a %s has at most %d attachments", invocation->command->name, ATTACHMENTS_MAX);
        outcome = file_parts_read(invocation, path, NULL, &files->bundles[files->count], id, &files->labels[files->count]);
        files->count++;
        if (outcome == OUTCOME_SUCCESS) pack_write_str(&files->ids, bytes_of_text(id));
    }
    return outcome;
}

static enum tlp label_of(enum tlp tlp) { return tlp != TLP_NONE ? tlp : TLP_AMBER; }

enum outcome attachments_check(const struct invocation *invocation, const struct attachments *files, enum tlp tlp) {
    enum outcome outcome = OUTCOME_SUCCESS;
    for (uint32_t i = 0; i < files->count && outcome == OUTCOME_SUCCESS; i++)
        outcome = file_parts_bind(invocation, &files->labels[i], label_of(tlp), &(struct marks){0});
    return outcome == OUTCOME_SUCCESS ? outcome : command_fail(invocation, outcome, "nothing was sent");
}

struct schema_list attachments_ids(const struct attachments *files) {
    return (struct schema_list){files->count, bytes_of_buf(&files->ids)};
}

enum outcome attachments_send(const struct invocation *invocation, struct attachments *files, const char *to, enum tlp tlp,
                              struct bytes sent) {
    struct audience_request request = {.tlp = label_of(tlp), .to = to};
    uint8_t encoded[MARKS_BYTES_MAX];
    struct marks marks;
    enum outcome outcome = file_parts_marks_read(invocation, sent, encoded, &marks);
    if (outcome == OUTCOME_SUCCESS) outcome = audience_source_option(invocation, &request.own_source);
    for (uint32_t i = 0; i < files->count && outcome == OUTCOME_SUCCESS; i++) {
        struct marks of_file = marks;
        const struct publish_task task = {.request = &request, .marks = &of_file, .path = "the attachment", .whole = true};
        outcome = file_parts_bind(invocation, &files->labels[i], request.tlp, &of_file);
        if (outcome == OUTCOME_SUCCESS) outcome = own_object_publish(invocation, task, &files->bundles[i], NULL, NULL);
    }
    return outcome;
}

void attachments_free(struct attachments *files) {
    for (uint32_t i = 0; i < files->count; i++) buf_free(&files->bundles[i]);
    buf_free(&files->ids);
}
