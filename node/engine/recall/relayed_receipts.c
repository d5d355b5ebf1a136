#include "gossip/statements/share.h"
#include "node/engine/runtime/runtime.h"
#include "node/engine/ownlog/publisher.h"
#include "node/engine/recall/holds.h"
#include "node/engine/recall/recalls.h"
#include "node/engine/recall/receipts.h"
#include "node/store/keys.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* Relayed receipts. A node that got an object from an agency other than its author (PROTOCOL.md 5.10) removes the object when that
   agency recalls its copy. The node then also sends a receipt to the author, whose proof it checked.

   Until the node can report "erased", "secret/third/NODE/BLOCK" lists the objects of the recalled block. For each object: the
   author's agency (32 bytes), the author's node (16), the number of the author's block (8), the index in that block (4). */

#define ROW_BYTES (AGENCY_ID_BYTES + NODE_ID_BYTES + 8 + 4)

static void name_of(char out[static STORE_META_KEY_BYTES_MAX + 1], const uint8_t *node_id, uint64_t block) {
    char hex[2 * NODE_ID_BYTES + 1];
    hex_encode(hex, bytes_of(node_id, NODE_ID_BYTES));
    snprintf(out, STORE_META_KEY_BYTES_MAX + 1, META_RECEIPT_OWED "%s/%016llx", hex, (unsigned long long)block);
}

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

static void say(struct engine *engine, struct store_batch *batch, struct bytes rows, const uint8_t *via, enum recall_state state) {
    for (struct cursor cursor = cursor_of(rows); cursor.left >= ROW_BYTES;) {
        struct recall_receipt receipt = {
            .form = RECALL_RECEIPT_PASSED_ON, .count = 1, .state = state, .time_ms = engine_wall_ms(engine)};
        const uint8_t *author = cursor_take(&cursor, AGENCY_ID_BYTES).data;
        cursor_copy(&cursor, receipt.node_id, NODE_ID_BYTES);
        receipt.block = cursor_u64(&cursor);
        receipt.index = cursor_u32(&cursor);
        memcpy(receipt.via, via, AGENCY_ID_BYTES);
        recall_receipt_send(engine, batch, &receipt, author, receipt.node_id, false);
    }
}

void relayed_receipt_withdrawn(struct engine *engine, struct store_batch *batch, const uint8_t node_id[static NODE_ID_BYTES],
                               uint64_t block, const uint8_t via[static AGENCY_ID_BYTES], const struct recall_place *place,
                               const struct recall *marked) {
    struct buf rows = {0};
    char name[STORE_META_KEY_BYTES_MAX + 1];
    if (memcmp(via, engine->agency_id, AGENCY_ID_BYTES) == 0) return;
    struct page page;
    for (uint64_t cursor = place->cursor; !engine->stopping && recall_page_next(engine, place, &cursor, &page);) {
        struct cursor walk = cursor_of(page.plain);
        struct bytes encoded;
        for (uint32_t i = 0; block_frame_next(&walk, &encoded); i++)
            if (encoded.size > 0 && recall_marked(marked, page.head.item_first + i)) row_add(&rows, encoded);
    }
    if (rows.size > 0 && !rows.failed) {
        name_of(name, node_id, block);
        store_batch_meta(batch, name, bytes_of_buf(&rows));
        say(engine, batch, bytes_of_buf(&rows), via, RECALL_WITHDRAWN);
    }
    buf_free(&rows);
}

void relayed_receipt_erased(struct engine *engine, struct store_batch *batch, const uint8_t node_id[static NODE_ID_BYTES],
                            uint64_t block, const uint8_t via[static AGENCY_ID_BYTES]) {
    struct buf rows = {0};
    char name[STORE_META_KEY_BYTES_MAX + 1];
    name_of(name, node_id, block);
    if (store_meta(engine->store, name, &rows) == OK) {
        const bool kept = holds_have(engine, node_id, block);
        say(engine, batch, bytes_of_buf(&rows), via, kept ? RECALL_KEPT : RECALL_ERASED);
        if (!kept) store_batch_meta_delete(batch, name);
    }
    buf_free(&rows);
}

struct search {
    struct engine *engine;
    const struct recall_receipt_ask *ask;
    bool kept;
};

/* Is the block of this row erased, apart from what a hold keeps? */
static bool is_kept(struct engine *engine, const char *key) {
    uint8_t node_id[NODE_ID_BYTES];
    struct recall_row row;
    const uint64_t block = strtoull(strrchr(key, '/') + 1, NULL, 16);
    return hex_decode(node_id, NODE_ID_BYTES, bytes_of(key + strlen(META_RECEIPT_OWED), 2ul * NODE_ID_BYTES)) &&
           recall_row_get(engine, node_id, block, &row) == OK && row.state == RECALL_ERASED && holds_have(engine, node_id, block);
}

static enum err rows_search(void *context, const char *key, struct bytes rows) {
    struct search *search = context;
    for (struct cursor cursor = cursor_of(rows); cursor.left >= ROW_BYTES;) {
        const uint8_t *node_id = cursor_take(&cursor, AGENCY_ID_BYTES + NODE_ID_BYTES).data + AGENCY_ID_BYTES;
        uint64_t block = cursor_u64(&cursor);
        uint32_t index = cursor_u32(&cursor);
        if (memcmp(node_id, search->ask->node_id, NODE_ID_BYTES) != 0) continue;
        (void)recall_item_follow(search->engine, node_id, &block, &index);
        if (block != search->ask->block || index != search->ask->index) continue;
        search->kept = is_kept(search->engine, key);
        return search->kept ? OK : ERR_EXISTS;
    }
    return OK;
}

enum recall_state relayed_receipt_state(struct engine *engine, const struct recall_receipt_ask *ask) {
    struct search search = {.engine = engine, .ask = ask};
    if (meta_load(engine->store, META_RECEIPT_OWED, rows_search, &search) != OK) return RECALL_WITHDRAWN;
    return search.kept ? RECALL_KEPT : RECALL_ERASED;
}
