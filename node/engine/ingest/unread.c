#include "node/engine/ingest/unread.h"

#include "node/engine/runtime/runtime.h"
#include "node/engine/ingest/reader.h"
#include "node/store/keys.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

void unread_free(struct unread *unread) {
    free(unread->blocks);
    *unread = (struct unread){0};
}

static bool add(struct unread *unread, const struct unread_block *block) {
    struct unread_block *grown = array_room(unread->blocks, unread->count, &unread->capacity, sizeof *grown);
    if (!grown) return false;
    unread->blocks = grown;
    unread->blocks[unread->count++] = *block;
    return true;
}

bool unread_keep(struct unread *unread, struct store_batch *batch, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq,
                 uint64_t expires_ms) {
    struct unread_block block = {.seq = seq, .expires_ms = expires_ms};
    char name[96], hex[2 * NODE_ID_BYTES + 1];
    uint8_t value[8];
    memcpy(block.node_id, node_id, NODE_ID_BYTES);
    hex_encode(hex, bytes_of(node_id, NODE_ID_BYTES));
    snprintf(name, sizeof name, META_UNREAD "%s/%016llx", hex, (unsigned long long)seq);
    put_be64(value, expires_ms);
    store_batch_meta(batch, name, bytes_of(value, sizeof value));
    return add(unread, &block);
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

static bool row_load(void *context, const char *key, struct bytes value) {
    struct loading *loading = context;
    struct unread_block block = {0};
    const char *hex = key + strlen(META_UNREAD);
    if (strlen(hex) != 2 * NODE_ID_BYTES + 1 + 16 || value.size != 8 ||
        !hex_decode(block.node_id, sizeof block.node_id, bytes_of(hex, 2 * NODE_ID_BYTES)))
        return true;
    block.seq = strtoull(hex + 2 * NODE_ID_BYTES + 1, NULL, 16);
    block.expires_ms = get_be64(value.data);
    /* A payload that is gone (recalled, or dropped to be fetched again) no longer counts as unreadable. */
    if (block.expires_ms <= loading->now_ms || !store_payload_exists(loading->engine->store, block.node_id, block.seq)) {
        store_batch_meta_delete(loading->over, key);
        loading->over_count++;
        return true;
    }
    loading->count++;
    return add(&reader_of(loading->engine)->unread, &block);
}

size_t unread_load(struct engine *engine, const uint8_t *node_id) {
    struct loading loading = {.engine = engine, .over = store_batch_new(engine->store), .now_ms = engine_wall_ms(engine)};
    char prefix[64] = META_UNREAD, hex[2 * NODE_ID_BYTES + 1];
    if (!loading.over) {
        engine_fail(engine, "out of memory while the store is read");
        return 0;
    }
    if (node_id) {
        hex_encode(hex, bytes_of(node_id, NODE_ID_BYTES));
        snprintf(prefix, sizeof prefix, META_UNREAD "%s", hex);
    }
    if (store_meta_each(engine->store, prefix, row_load, &loading) != OK)
        engine_event(engine, LOG_STORE_DAMAGED, NULL, "the list of unreadable blocks cannot be loaded");
    if (loading.over_count > 0)
        store_commit(engine->store, loading.over, 0);
    else
        store_batch_free(loading.over);
    unread_tell(engine);
    return loading.count;
}
