#include "node/engine/sharing/restoring/later_node.h"

#include "node/access/access_files.h"
#include "node/engine/base/memory/memory_sync.h"
#include "node/engine/holdings/recall/recalls.h"
#include "node/engine/sharing/restoring/restored.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/siblings/shared_access.h"

#include <sys/param.h>

#define BLOCK_BYTES (NODE_ID_BYTES + 8) /* the author node and number of the named block */
/* a node that stored its first item more than this much later than a sibling lacks objects, even if that sibling names no block */
#define TOGETHER_MS (10ull * 60 * 1000)

/* The key under which a node names its block: the node's id and a zero byte. */
static struct bytes naming_key(uint8_t out[static NODE_ID_BYTES + 1], const uint8_t *node_id) {
    memcpy(out, node_id, NODE_ID_BYTES);
    out[NODE_ID_BYTES] = 0;
    return bytes_of(out, NODE_ID_BYTES + 1);
}

/* UINT64_MAX: the node has not said it. */
static uint64_t first_item_ms(const struct engine *engine, const uint8_t *node_id) {
    struct access_line line;
    bool said = access_said(engine, ACCESS_HISTORY, bytes_of(node_id, NODE_ID_BYTES), &line) && line.text.size == 8;
    return said ? get_be64(line.text.data) : UINT64_MAX;
}

/* Is it certain that this node neither has nor can open the block that a sibling has named? */
static bool block_lacks(struct engine *engine, const uint8_t *sibling) {
    struct access_line line;
    struct recall_place place;
    struct recall_row row;
    uint8_t room[NODE_ID_BYTES + 1], author[NODE_ID_BYTES];
    bool verified;
    if (!access_said(engine, ACCESS_HISTORY, naming_key(room, sibling), &line) || line.text.size != BLOCK_BYTES) return false;
    const uint64_t block = get_be64(line.text.data + NODE_ID_BYTES);
    memcpy(author, line.text.data, NODE_ID_BYTES);
    if (recall_place_find(engine, author, block, &place)) return false;
    if (recall_row_find(engine, author, block, &row) && row.reader == OURS_YES) return false;
    buf_clear(&engine->scratch_entry);
    return store_entry(engine->store, author, block, &engine->scratch_entry, &verified) == OK &&
           recall_reads(engine, author, block) == OURS_NO;
}

/* A store that was restored is as old as that of the node which it came from. */
static uint64_t here_since_ms(struct engine *engine) {
    struct page_head first;
    const uint64_t stored_ms = store_page_head(engine->store, 1, &first) == OK ? first.added_us / 1000 : engine_wall_ms(engine);
    const uint64_t said_ms = first_item_ms(engine, memory_sync_of(engine)->former);
    return MIN(MIN(stored_ms, said_ms), first_item_ms(engine, restored_of(engine)->note.lost));
}

uint64_t later_node_since(struct engine *engine, bool *held) {
    const struct agency *own = gossip_agency(engine->gossip, 0);
    const uint64_t here_ms = here_since_ms(engine);
    bool lacks = false;
    *held = false;
    for (const struct agency_node *node = own->nodes; node < own->nodes + own->node_count; node++) {
        const uint64_t since_ms = first_item_ms(engine, node->id);
        if (since_ms >= here_ms || (here_ms - since_ms <= TOGETHER_MS && !block_lacks(engine, node->id))) continue;
        lacks = true;
        *held |= !node->revoked;
    }
    return lacks ? here_ms : 0;
}
