#include "node/cmd/publish/still_recalled.h"
#include "node/formats/json/document_map.h"

#include "gossip/records/item.h"
#include "node/base/log.h"
#include "node/formats/values/stixid.h"
#include "node/cmd/cli/ids.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define LISTED_MAX 20

static void id_put(struct buf *ids, struct bytes id) {
    buf_put_u16(ids, (uint16_t)id.size);
    buf_put(ids, id);
}

static struct bytes id_next(struct cursor *walk) { return cursor_take(walk, cursor_u16(walk)); }

static enum outcome id_take(struct still_recalled *recalled, const struct invocation *invocation, struct bytes id) {
    char typed[ITEM_ID_BYTES_MAX + 1], *whole = NULL;
    snprintf(typed, sizeof typed, "%.*s", (int)id.size, (const char *)id.data);
    const bool complete = stixid_type(id).size > 0;
    const enum outcome outcome = complete ? OUTCOME_SUCCESS : ids_again(invocation, typed, &whole);
    if (outcome == OUTCOME_SUCCESS && !complete && !whole)
        return command_usage(invocation, "--again %s: give the whole id, which `publish` without --again lists; nothing was done",
                             typed);
    id_put(&recalled->again, whole ? bytes_of_text(whole) : id);
    free(whole);
    return outcome;
}

/* Reads the comma-separated ids of one --again option. */
static enum outcome value_read(struct still_recalled *recalled, const struct invocation *invocation, const char *value,
                               size_t *count) {
    while (*value) {
        size_t size = strcspn(value, ",");
        if (size == 0 || size > ITEM_ID_BYTES_MAX)
            return command_usage(invocation, "--again %s: not an object id; several are separated by commas", value);
        if (++*count > STILL_RECALLED_AGAIN_MAX)
            return command_usage(invocation, "--again: more than %d ids", STILL_RECALLED_AGAIN_MAX);
        const enum outcome outcome = id_take(recalled, invocation, bytes_of(value, size));
        if (outcome != OUTCOME_SUCCESS) return outcome;
        value += size;
        if (*value == ',' && *++value == 0) return command_usage(invocation, "--again: an id is missing after the last comma");
    }
    return OUTCOME_SUCCESS;
}

enum outcome still_recalled_options(struct still_recalled *recalled, const struct invocation *invocation) {
    enum outcome outcome = OUTCOME_SUCCESS;
    size_t count = 0;
    const char *value;
    for (size_t i = 0; outcome == OUTCOME_SUCCESS && (value = command_value_at(invocation, "again", i)); i++) {
        if (!*value) return command_usage(invocation, "--again needs the id of an object");
        outcome = value_read(recalled, invocation, value, &count);
    }
    if (recalled->again.failed) return command_fail(invocation, OUTCOME_INTERNAL, "%s", err_text(ERR_MEMORY));
    return outcome;
}

void still_recalled_free(struct still_recalled *recalled) {
    buf_free(&recalled->again);
    buf_free(&recalled->ids);
}

bool still_recalled_again(const struct still_recalled *recalled, struct bytes id) {
    struct cursor walk = cursor_of(bytes_of_buf(&recalled->again));
    while (walk.left > 0)
        if (bytes_equal(id_next(&walk), id)) return true;
    return false;
}

void still_recalled_add(struct still_recalled *recalled, struct bytes id) {
    recalled->count++;
    if (recalled->named == STILL_RECALLED_NAMED_MAX || id.size == 0) return;
    recalled->named++;
    id_put(&recalled->ids, id);
}

void still_recalled_text(const struct still_recalled *recalled, struct buf *out) {
    struct cursor walk = cursor_of(bytes_of_buf(&recalled->ids));
    char safe[2 * ITEM_ID_BYTES_MAX];
    uint64_t listed = 0;
    if (recalled->count == 0) return;
    for (; walk.left > 0 && listed < LISTED_MAX; listed++) {
        log_escape(safe, sizeof safe, id_next(&walk));
        buf_put_format(out, "stays recalled: %s\n", safe);
    }
    if (recalled->count > listed) buf_put_format(out, "... and %" PRIu64 " more that stay recalled\n", recalled->count - listed);
    buf_put_format(out,
                   "%" PRIu64 " %s recalled before and not published; --again ID publishes one anyway, and --recalled-too all.\n",
                   recalled->count, recalled->count == 1 ? "was" : "were");
}

void still_recalled_json(const struct still_recalled *recalled, struct json_out *json) {
    struct cursor walk = cursor_of(bytes_of_buf(&recalled->ids));
    json_out_keys(json, KEY("recalled", recalled->count));
    json_out_key(json, "recalled_ids");
    json_out_array(json);
    while (walk.left > 0) json_out_string(json, id_next(&walk));
    json_out_array_end(json);
}
