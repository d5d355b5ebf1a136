#include "node/control/requests_console.h"
#include "node/engine/admin/office.h"

#include "node/engine/policy/accounts.h"
#include "node/engine/runtime/runtime.h"
#include "node/formats/json/document_map.h"
#include "node/formats/json/document_put.h"
#include "node/engine/policy/groups.h"
#include "node/engine/runtime/request_answers.h"
#include "node/engine/recall/recalls.h"
#include "node/store/keys.h"
#include "node/engine/policy/secrecy_of.h"
#include "node/engine/recall/recall_secrecy.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define RECALLS_MAX  50
#define RECEIPTS_MAX 200 /* most receipts listed for one recall */

/* --- groups --- */

static uint64_t members_of(const struct group_known *known) {
    uint64_t count = 0;
    for (size_t i = 0; known->group && i < known->group->roster.member_count; i++)
        count += !known->group->roster.members[i].removed_ms;
    return count;
}

/* Lists the active groups whose objects the requesting user may see. */
static void groups_put(const struct engine *engine, const struct principal *principal, struct buf *out) {
    struct buf rows = {0};
    uint32_t count = 0;
    for (size_t i = 0; i < groups_of(engine)->count; i++) {
        const struct group_known *known = groups_of(engine)->list[i];
        if (group_phase(known, engine_wall_ms(engine)) == ROSTER_OVER ||
            !scope_takes(&principal->scope, bytes_of(known->id, HASH_BYTES)))
            continue;
        document_map(&rows, KEY("ends_ms", known->group ? known->group->roster.ends_ms : known->membership.standing.ends_ms),
                     KEY("label", tlp_name(group_ceiling(known))), KEY("members", members_of(known)),
                     KEY("name", group_name(known)));
        count++;
    }
    document_put_list(out, "groups", count, bytes_of_buf(&rows));
    buf_free(&rows);
}

/* --- recalls --- */

/* One recalled block. The versions of an object may be in several blocks, recalled with the same reason at the same time. */
struct recalled_block {
    uint64_t time_ms, block;
    char reason[400];
};
struct recalls_found {
    struct engine *engine;
    const struct principal *principal;
    /* while listing recalls: the number of the last recalled block that the client may not see, so that this block is not checked
       again; 0: none */
    uint64_t hidden;
    struct recalled_block rows[RECALLS_MAX];
    size_t count;
};

static bool recalled_take(void *context, const char *key, struct bytes value) {
    struct recalls_found *found = context;
    struct recalled_object object;
    if (!recalled_object_read(&object, value)) return true;
    struct recalled_block recalled = {.block = strtoull(key + strlen(key) - 16, NULL, 16), .time_ms = object.time_ms};
    struct bytes reason = object.reason;
    if (reason.size >= sizeof recalled.reason) reason.size = sizeof recalled.reason - 1;
    while (reason.size > 0 && !pack_utf8_valid(reason)) reason.size--; /* truncate at a character boundary */
    if (reason.size > 0) memcpy(recalled.reason, reason.data, reason.size);
    size_t at = found->count;
    for (size_t i = 0; i < found->count; i++)
        if (found->rows[i].block == recalled.block) return true;
    while (at > 0 && found->rows[at - 1].time_ms < recalled.time_ms) at--;
    if (at == RECALLS_MAX || recalled.block == found->hidden) return true;
    const struct secrecy source = recall_secrecy(found->engine, recalled.block);
    if (!secrecy_shown(found->engine, found->principal, &source)) {
        found->hidden = recalled.block;
        return true;
    }
    if (found->count < RECALLS_MAX) found->count++;
    memmove(&found->rows[at + 1], &found->rows[at], (found->count - at - 1) * sizeof recalled);
    found->rows[at] = recalled;
    return true;
}

struct receipts {
    struct engine *engine;
    struct buf rows;
    uint32_t count;
    uint64_t waiting;
    bool relayed; /* the receipts being listed are from nodes that got the object second-hand, from one of its readers */
};

static void receipt_put(void *context, uint64_t block, const uint8_t *node_id, const struct receipt *receipt) {
    struct receipts *receipts = context;
    const struct reader_state state = recall_reader_state(receipts->engine, node_id, receipt);
    struct gossip_log_view log;
    bool known = gossip_log_find(receipts->engine->gossip, node_id, &log);
    receipts->waiting += state.awaited;
    if (receipts->count == RECEIPTS_MAX) return;
    receipts->count++;
    const char *agency = known ? engine_agency_name(receipts->engine, log.agency_id) : CONTROL_NAMELESS;
    if (receipts->relayed && recall_conceals(receipts->engine, block, node_id, receipt->via)) agency = GROUP_MEMBER_NAMELESS;
    document_map(&receipts->rows, KEY("agency", agency), KEY("erased_ms", receipt->erased_ms), KEY("state", state.text),
                 KEY("withdrawn_ms", receipt->withdrawn_ms));
}

static void recalls_put(struct engine *engine, const struct principal *principal, struct buf *out) {
    struct recalls_found *found = calloc(1, sizeof *found);
    if (found) *found = (struct recalls_found){.engine = engine, .principal = principal};
    pack_write_str(out, bytes_of_text("recalls"));
    if (found && store_meta_each(engine->store, META_RECALLED, recalled_take, found) != OK) found->count = 0;
    pack_write_array(out, (uint32_t)(found ? found->count : 0));
    for (size_t i = 0; found && i < found->count; i++) {
        const struct recalled_block *recalled = &found->rows[i];
        struct receipts receipts = {.engine = engine};
        recall_readers(engine, recalled->block, receipt_put, &receipts);
        receipts.relayed = true;
        recall_thirds(engine, recalled->block, receipt_put, &receipts);
        document_map(out, KEY("reason", recalled->reason),
                     KEY("receipts", ((struct schema_list){receipts.count, bytes_of_buf(&receipts.rows)})),
                     KEY("since_ms", recalled->time_ms), KEY("waiting", receipts.waiting));
        buf_free(&receipts.rows);
    }
    free(found);
}

enum err office_ask_work(struct engine *engine, struct client *client, const struct frame *frame) {
    struct buf body = {0};
    accounts_look(engine, client, "work");
    pack_write_map(&body, 2);
    groups_put(engine, &client->principal, &body);
    recalls_put(engine, &client->principal, &body);
    return server_document(client, frame->tag, &body);
}
