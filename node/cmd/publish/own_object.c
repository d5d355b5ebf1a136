#include "node/cmd/publish/own_object.h"
#include "node/formats/json/document_map.h"

#include "node/cmd/cli/setup.h"
#include "node/formats/text/name.h"

#include <stdio.h>

enum outcome own_object_id(const struct invocation *invocation, struct bytes words, uint64_t now_ms,
                           char out[static UUID_CHARS + 1]) {
    SCOPED struct buf name = {0};
    uint8_t uuid[UUID_BYTES], own[AGENCY_ID_BYTES];
    enum outcome outcome = setup_own_id(invocation, own);
    buf_put_u64(&name, now_ms);
    buf_put(&name, words);
    if (outcome == OUTCOME_SUCCESS) {
        uuid_v5(uuid, own, bytes_of_buf(&name));
        uuid_text(out, uuid);
    }
    return outcome;
}

enum outcome own_object_about_check(const struct invocation *invocation) {
    const char *given = command_value(invocation, "about");
    const struct bytes about = bytes_of_text(given ? given : "");
    struct bytes name;
    uint32_t born;
    if (!pack_utf8_valid(about)) return command_usage(invocation, "--about is not UTF-8");
    if (about.size > ITEM_VALUE_BYTES_MAX)
        command_fail(invocation, OUTCOME_SUCCESS, "note: --about is too long to be tied to a person: give a record's id");
    else if (about.size > 0 && !name_split_birth(about, &name, &born))
        return command_usage(
            invocation, "the date in --about can be read in two ways, so no check of a person would find it: write YYYY-MM-DD");
    return OUTCOME_SUCCESS;
}

void own_object_text(struct json_out *json, const char *key, const char *value) {
    if (!value || !*value) return;
    json_out_keys(json, KEY(key, value));
}

void own_object_time(struct json_out *json, const char *key, uint64_t ms) {
    if (ms == 0) return;
    json_out_keys(json, KEY_MOMENT(key, ms));
}

void own_object_begin(struct json_out *json, const char *type, const char *uuid, uint64_t now_ms) {
    char id[80];
    snprintf(id, sizeof id, "%s--%s", type, uuid);
    json_out_object(json);
    own_object_text(json, "type", type);
    own_object_text(json, "spec_version", "2.1");
    own_object_text(json, "id", id);
    own_object_time(json, "created", now_ms);
    own_object_time(json, "modified", now_ms);
}

enum outcome own_object_publish(const struct invocation *invocation, struct publish_task task, struct buf *object, const char *said,
                                const char *uuid) {
    SCOPED struct buf line = {0};
    task.data = bytes_of_buf(object);
    enum outcome outcome =
        object->failed ? command_fail(invocation, OUTCOME_INTERNAL, "%s", err_text(ERR_MEMORY)) : publish_run(invocation, &task);
    if (outcome == OUTCOME_SUCCESS && said && !invocation->json) {
        buf_put_format(&line, "%s--%s\n", said, uuid);
        command_print_buf(&line);
    }
    buf_free(object);
    return outcome;
}
