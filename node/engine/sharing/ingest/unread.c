#include "node/engine/sharing/ingest/unread.h"

#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/ingest/reader.h"

#include <stdlib.h>
#include <string.h>

void unread_free(struct unread *unread) {
    free(unread->blocks);
    *unread = (struct unread){0};
}

static bool unread_add(struct unread *unread, const struct unread_block *block) {
    struct unread_block *grown = array_room(unread->blocks, unread->count, &unread->capacity, sizeof *grown);
    if (!grown) return false;
    unread->blocks = grown;
    unread->blocks[unread->count++] = *block;
    return true;
}

bool unread_keep(struct unread *unread, struct store_batch *batch, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq,
                 uint64_t expires_ms) {
    struct unread_block block = {.seq = seq, .expires_ms = expires_ms};
    uint8_t value[8];
    memcpy(block.node_id, node_id, NODE_ID_BYTES);
    put_be64(value, expires_ms);
    rows_put(batch, ROW_KEY(ROW_UNREAD, node_id, seq), bytes_of(value, sizeof value));
    return unread_add(unread, &block);
}

void unread_tell(struct engine *engine) {
    struct unread *unread = &reader_of(engine)->unread;
    for (size_t i = 0; i < unread->count; i++) {
        struct event event = {.kind = EVENT_LACKING,
                              .lacking = {.node_id = unread->blocks[i].node_id,
                                          .seq = unread->blocks[i].seq,
                                          .expires_ms = unread->blocks[i].expires_ms,
                                          .why = LACK_UNREADABLE}};
        engine_must_step(engine, &event);
    }
    unread->count = 0;
}

/* --- loading --- */

struct loading {
    struct engine *engine;
    struct store_batch *over;
    uint64_t now_ms;
    size_t count, over_count;
};

static bool row_load(void *context, const struct stored_row *row) {
    struct loading *loading = context;
    if (row->value.size != 8) return true;
    struct unread_block block = {.seq = row->numbers[0], .expires_ms = get_be64(row->value.data)};
    memcpy(block.node_id, row->id, NODE_ID_BYTES);
    /* A payload that is gone (recalled, or dropped to be fetched again) no longer counts as unreadable. */
    if (block.expires_ms <= loading->now_ms || !store_payload_exists(loading->engine->store, block.node_id, block.seq)) {
        rows_drop(loading->over, row->key);
        loading->over_count++;
        return true;
    }
    loading->count++;
    return unread_add(&reader_of(loading->engine)->unread, &block);
}

size_t unread_load(struct engine *engine, const uint8_t *node_id) {
    struct loading loading = {.engine = engine, .over = store_batch_new(engine->store), .now_ms = engine_wall_ms(engine)};
    if (rows_each(engine->store, node_id ? ROW_RANGE(ROW_UNREAD, node_id) : ROW_RANGE(ROW_UNREAD), row_load, &loading) != OK)
        engine_event(engine, LOG_STORE_DAMAGED, NULL, "the list of unreadable blocks cannot be loaded");
    if (loading.over_count > 0)
        store_commit(engine->store, loading.over, 0);
    else
        store_batch_free(loading.over);
    unread_tell(engine);
    return loading.count;
}
