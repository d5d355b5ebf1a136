/* This file tells a new node which of its agency's earlier objects it lacks. Objects that were published before a node's keys were
   known are sealed only to the agency's older nodes. So each node tells its siblings when it stored its first object, and a new
   node learns which period it lacks. A node restored from a backup has the earlier objects. */
#include "node/access/access_files.h"
#include "node/engine/runtime/runtime.h"
#include "node/engine/sharing/shared_access.h"

/* if this node stored its first object at most this much later than a sibling node did, it is assumed to lack none of the agency's
   earlier objects */
#define TOGETHER_MS (10ull * 60 * 1000)

void history_tell(struct engine *engine) {
    const struct bytes self = bytes_of(engine->node_id, NODE_ID_BYTES);
    struct access_line line;
    struct page_head first;
    uint8_t since[8];
    if (access_said(engine, ACCESS_HISTORY, self, &line) || store_page_head(engine->store, 1, &first) != OK) return;
    put_be64(since, first.added_us / 1000);
    access_say(engine, ACCESS_HISTORY, self, bytes_of(since, sizeof since), false);
}

static uint64_t since_of(const struct engine *engine, const uint8_t *node_id) {
    struct access_line line;
    bool said = access_said(engine, ACCESS_HISTORY, bytes_of(node_id, NODE_ID_BYTES), &line) && line.text.size == 8;
    return said ? get_be64(line.text.data) : UINT64_MAX;
}

uint64_t history_lacks(const struct engine *engine, const uint8_t **holder) {
    const struct agency *own = gossip_agency(engine->gossip, 0);
    uint64_t here_ms = since_of(engine, engine->node_id), first_ms = UINT64_MAX;
    for (size_t i = 0; i < own->node_count; i++) {
        uint64_t since_ms = own->nodes[i].revoked ? UINT64_MAX : since_of(engine, own->nodes[i].id);
        if (since_ms < first_ms) {
            first_ms = since_ms;
            *holder = own->nodes[i].id;
        }
    }
    return first_ms != UINT64_MAX && here_ms - first_ms > TOGETHER_MS ? here_ms : 0;
}
