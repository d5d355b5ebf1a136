#include "gossip/statements/share.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/base/ownlog/publisher.h"
#include "node/engine/holdings/recall/holds/holds.h"
#include "node/engine/holdings/recall/receipts/passed_on.h"
#include "node/engine/holdings/recall/recalls.h"
#include "node/engine/holdings/recall/receipts/receipts.h"

#include <string.h>

/* Relayed receipts. A node that got an object from an agency other than its author (PROTOCOL.md 5.10) removes the object when that
   agency recalls its copy. The node then also sends a receipt to the author, whose proof it checked. If it has passed the object
   on in turn, "erased" waits for its own readers (passed_on.h).

   Until the node can report "erased", "secret/third/NODE/BLOCK" lists the objects of the recalled block. For each object: the
   author's agency (32 bytes), the author's node (16), the number of the author's block (8), the index in that block (4). */

#define ROW_BYTES (AGENCY_ID_BYTES + NODE_ID_BYTES + 8 + 4)

static void row_add(struct buf *rows, struct bytes encoded) {
    struct item item, original;
    struct share_facts facts;
    if (item_decode(&item, encoded) != OK || !bytes_equal_text(item.type, SHARE_TYPE)) return;
    if (share_read(&facts, &original, item.text) != OK) return;
    buf_put_raw(rows, facts.object.entry.agency_id, AGENCY_ID_BYTES);
    buf_put_raw(rows, facts.object.entry.node_id, NODE_ID_BYTES);
    buf_put_u64(rows, facts.object.entry.seq);
    buf_put_u32(rows, facts.item_index);
}

struct owed {
    const uint8_t *author;
    struct recall_receipt receipt;
    uint64_t block; /* where the item is today, or was recalled */
    uint32_t index;
};

static bool owed_next(struct engine *engine, struct cursor *rows, struct owed *out) {
    if (rows->left < ROW_BYTES) return false;
    out->receipt = (struct recall_receipt){.form = RECALL_RECEIPT_PASSED_ON, .count = 1, .time_ms = engine_wall_ms(engine)};
    out->author = cursor_take(rows, AGENCY_ID_BYTES).data;
    cursor_copy(rows, out->receipt.node_id, NODE_ID_BYTES);
    out->block = out->receipt.block = cursor_u64(rows);
    out->index = out->receipt.index = cursor_u32(rows);
    (void)recall_item_follow(engine, out->receipt.node_id, &out->block, &out->index);
    return true;
}

static bool readers_awaited(struct engine *engine, struct bytes rows) {
    struct owed owed;
    for (struct cursor cursor = cursor_of(rows); owed_next(engine, &cursor, &owed);)
        if (passed_on_readers(engine, owed.receipt.node_id, owed.block) == RECALL_WITHDRAWN) return true;
    return false;
}

static void say(struct engine *engine, struct store_batch *batch, struct bytes rows, const uint8_t *via, enum recall_state state) {
    struct owed owed;
    for (struct cursor cursor = cursor_of(rows); owed_next(engine, &cursor, &owed);) {
        owed.receipt.state = state == RECALL_ERASED ? passed_on_readers(engine, owed.receipt.node_id, owed.block) : state;
        memcpy(owed.receipt.via, via, AGENCY_ID_BYTES);
        recall_receipt_send(engine, batch, &owed.receipt, owed.author, owed.receipt.node_id, false);
    }
}

void relayed_receipt_withdrawn(struct engine *engine, struct store_batch *batch, const uint8_t node_id[static NODE_ID_BYTES],
                               uint64_t block, const uint8_t via[static AGENCY_ID_BYTES], const struct recall_place *place,
                               const struct recall *marked) {
    struct buf rows = {0};
    if (memcmp(via, engine->agency_id, AGENCY_ID_BYTES) == 0) return;
    struct page page;
    for (uint64_t cursor = place->cursor; !engine->stopping && recall_page_next(engine, place, &cursor, &page);) {
        struct cursor walk = cursor_of(page.plain);
        struct bytes encoded;
        for (uint32_t i = 0; block_frame_next(&walk, &encoded); i++)
            if (encoded.size > 0 && recall_marked(marked, page.head.item_first + i)) row_add(&rows, encoded);
    }
    if (rows.size > 0 && !rows.failed) {
        rows_put(batch, ROW_KEY(ROW_RECEIPT_OWED, node_id, block), bytes_of_buf(&rows));
        say(engine, batch, bytes_of_buf(&rows), via, RECALL_WITHDRAWN);
    }
    buf_free(&rows);
}

void relayed_receipt_erased(struct engine *engine, struct store_batch *batch, const uint8_t node_id[static NODE_ID_BYTES],
                            uint64_t block, const uint8_t via[static AGENCY_ID_BYTES]) {
    struct buf rows = {0};
    const struct row_key key = ROW_KEY(ROW_RECEIPT_OWED, node_id, block);
    const bool kept = holds_have(engine, node_id, block);
    bool owed;
    /* An unreadable row stays, and relayed_receipts_release meets it again. */
    if (rows_get(engine->store, key, &rows, &owed) != OK) owed = false;
    if (owed && (kept || !readers_awaited(engine, bytes_of_buf(&rows)))) {
        say(engine, batch, bytes_of_buf(&rows), via, kept ? RECALL_KEPT : RECALL_ERASED);
        if (!kept) rows_drop(batch, key);
    }
    buf_free(&rows);
}

struct recalled_block {
    uint8_t node_id[NODE_ID_BYTES];
    uint64_t block;
    struct recall_row row;
};

/* How far this node has come with the block of this key. */
static enum recall_state block_state(struct engine *engine, const struct stored_row *row, struct recalled_block *out) {
    memcpy(out->node_id, row->id, NODE_ID_BYTES);
    out->block = row->numbers[0];
    if (recall_row_get(engine, out->node_id, out->block, &out->row) != OK || out->row.state != RECALL_ERASED)
        return RECALL_WITHDRAWN;
    return holds_have(engine, out->node_id, out->block) ? RECALL_KEPT : RECALL_ERASED;
}

struct releasing {
    struct engine *engine;
    struct store_batch *batch;
};

static enum err rows_release(void *context, const struct stored_row *row) {
    const struct releasing *releasing = context;
    struct recalled_block block;
    if (block_state(releasing->engine, row, &block) == RECALL_ERASED)
        relayed_receipt_erased(releasing->engine, releasing->batch, block.node_id, block.block, block.row.agency_id);
    return OK;
}

enum err relayed_receipts_release(struct engine *engine, struct store_batch *batch) {
    return rows_load(engine->store, ROW_RANGE(ROW_RECEIPT_OWED), rows_release, &(struct releasing){engine, batch});
}

struct search {
    struct engine *engine;
    const struct recall_receipt_ask *ask;
    bool kept;
};

static enum err rows_search(void *context, const struct stored_row *row) {
    struct search *search = context;
    struct recalled_block block;
    struct owed owed;
    for (struct cursor cursor = cursor_of(row->value); owed_next(search->engine, &cursor, &owed);) {
        if (memcmp(owed.receipt.node_id, search->ask->node_id, NODE_ID_BYTES) != 0) continue;
        if (owed.block != search->ask->block || owed.index != search->ask->index) continue;
        const enum recall_state state = block_state(search->engine, row, &block);
        search->kept |= state == RECALL_KEPT;
        return state == RECALL_WITHDRAWN ? ERR_EXISTS : OK;
    }
    return OK;
}

enum recall_state relayed_receipt_state(struct engine *engine, const struct recall_receipt_ask *ask) {
    struct search search = {.engine = engine, .ask = ask};
    if (rows_load(engine->store, ROW_RANGE(ROW_RECEIPT_OWED), rows_search, &search) != OK) return RECALL_WITHDRAWN;
    return search.kept ? RECALL_KEPT : passed_on_readers(engine, ask->node_id, ask->block);
}
