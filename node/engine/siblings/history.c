#include "node/engine/siblings/history.h"

#include "node/access/access_files.h"
#include "node/engine/owed/owed.h"
#include "node/engine/recall/recalls.h"
#include "node/engine/runtime/runtime.h"
#include "node/engine/siblings/shared_access.h"

/* a node that stored its first item more than this much later than a sibling lacks objects, even if that sibling names no block */
#define TOGETHER_MS (10ull * 60 * 1000)

/* The key under which a node names its block: the node's id and a zero byte. */
static struct bytes naming_key(uint8_t out[static NODE_ID_BYTES + 1], const uint8_t *node_id) {
    memcpy(out, node_id, NODE_ID_BYTES);
    out[NODE_ID_BYTES] = 0;
    return bytes_of(out, NODE_ID_BYTES + 1);
}

void history_arrived(struct engine *engine, struct store_batch *batch, const struct arrived *object) {
    struct history *history = history_of(engine);
    (void)batch;
    if (history->known || statement_is(object->item->type)) return;
    memcpy(history->block, object->head->node_id, NODE_ID_BYTES);
    put_be64(history->block + NODE_ID_BYTES, object->head->seq);
    history->cursor = object->cursor;
    history->known = history->due = true;
}

static void block_tell(struct engine *engine) {
    struct history *history = history_of(engine);
    struct access_line line;
    uint8_t room[NODE_ID_BYTES + 1];
    const struct bytes key = naming_key(room, engine->node_id);
    history->due = false;
    /* A copy for a partner is sealed to none of the siblings. */
    history->known = !owed_is_copy(engine, history->cursor);
    if (history->known && !access_said(engine, ACCESS_HISTORY, key, &line))
        access_say(engine, ACCESS_HISTORY, key, bytes_of(history->block, sizeof history->block), false);
}

void history_tell(struct engine *engine) {
    const struct bytes self = bytes_of(engine->node_id, NODE_ID_BYTES);
    struct access_line line;
    struct page_head first;
    uint8_t since[8];
    if (history_of(engine)->due) block_tell(engine);
    if (access_said(engine, ACCESS_HISTORY, self, &line) || store_page_head(engine->store, 1, &first) != OK) return;
    put_be64(since, first.added_us / 1000);
    access_say(engine, ACCESS_HISTORY, self, bytes_of(since, sizeof since), false);
}

uint64_t history_since(const struct engine *engine, const uint8_t *node_id) {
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
    if (!access_said(engine, ACCESS_HISTORY, naming_key(room, sibling), &line) || line.text.size != HISTORY_BLOCK_BYTES)
        return false;
    const uint64_t block = get_be64(line.text.data + NODE_ID_BYTES);
    memcpy(author, line.text.data, NODE_ID_BYTES);
    if (recall_place_find(engine, author, block, &place)) return false;
    if (recall_row_find(engine, author, block, &row) && row.reader == OURS_YES) return false;
    buf_clear(&engine->scratch_entry);
    return store_entry(engine->store, author, block, &engine->scratch_entry, &verified) == OK &&
           recall_reads(engine, author, block) == OURS_NO;
}

static uint64_t older_find(struct engine *engine, bool revoked, const uint8_t **holder) {
    const struct agency *own = gossip_agency(engine->gossip, 0);
    const uint64_t here_ms = history_since(engine, engine->node_id);
    uint64_t first_ms = here_ms;
    for (size_t i = 0; i < own->node_count; i++) {
        const uint64_t since_ms = own->nodes[i].revoked != revoked ? UINT64_MAX : history_since(engine, own->nodes[i].id);
        if (since_ms >= first_ms || (here_ms - since_ms <= TOGETHER_MS && !block_lacks(engine, own->nodes[i].id))) continue;
        first_ms = since_ms;
        *holder = own->nodes[i].id;
    }
    return first_ms < here_ms ? here_ms : 0;
}

uint64_t history_lacks(struct engine *engine, const uint8_t **holder) { return older_find(engine, false, holder); }

uint64_t history_lost(struct engine *engine) {
    const uint8_t *holder;
    return older_find(engine, true, &holder);
}
