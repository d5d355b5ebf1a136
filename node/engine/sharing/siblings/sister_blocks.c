/* Who may fetch a sibling's `direct` payload here: its readers, as the agency's memory names them. Release 0.3.0 and earlier keep
   no memory, so the nodes also tell each other the readers that still wait. Store key: "secret/sister/NODE/SEQ". */
#include "crypto/units.h"
#include "gossip/codec/schema_table.h"
#include "node/base/ids.h"
#include "node/engine/base/memory/address.h"
#include "node/engine/holdings/recall/ends/awaited.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/siblings/common_records.h"
#include "node/engine/base/policy/groups.h"

#include <string.h>

/* how long this node remembers a direct block that a sibling node has not delivered yet: as long as payloads are kept */
#define KEPT_MS ABSENCE_MS_MAX

struct waiting_block {
    uint8_t node_id[NODE_ID_BYTES];
    uint64_t seq, told_ms;
    struct bytes readers;
};
SCHEMA_FOR(waiting_block);

static bool sound(const void *record) { return ((const struct waiting_block *)record)->readers.size % NODE_ID_BYTES == 0; }
SCHEMA_WITH(waiting_block, 0, sound, IS(1), FIXED(node_id), UINT(seq), UINT(told_ms), BIN(readers));

static void waiting_tell(const struct copy_visitor *visitor, struct bytes value, const struct waiting_block *waiting) {
    SCOPED struct buf essence = {0};
    buf_put_raw(&essence, waiting->node_id, NODE_ID_BYTES);
    buf_put_u64(&essence, waiting->seq);
    if (!essence.failed) visitor->visit(visitor->context, value, bytes_of_buf(&essence));
}

static bool held_tell(void *context, const struct stored_row *row) {
    struct waiting_block waiting;
    if (waiting_block_read(&waiting, row->value)) waiting_tell(context, row->value, &waiting);
    return true;
}

void sister_blocks_each(struct engine *engine, const struct copy_visitor *visitor) {
    uint64_t forgotten, now_ms = engine_wall_ms(engine);
    size_t count = gossip_direct_count(engine->gossip, &forgotten);
    for (size_t i = 0; i < count; i++) {
        struct gossip_direct_view view;
        struct buf value = {0};
        gossip_direct_view(engine->gossip, i, &view);
        struct waiting_block waiting = {
            .seq = view.seq, .told_ms = now_ms, .readers = bytes_of(view.readers, view.waiting * NODE_ID_BYTES)};
        memcpy(waiting.node_id, engine->node_id, NODE_ID_BYTES);
        if (waiting_block_write(&value, &waiting) == OK) waiting_tell(visitor, bytes_of_buf(&value), &waiting);
        buf_free(&value);
    }
    (void)rows_each(engine->store, ROW_RANGE(ROW_SISTER_BLOCK), held_tell, (void *)(uintptr_t)visitor);
}

enum err sister_block_take(struct engine *engine, struct store_batch *batch, struct bytes value) {
    struct waiting_block waiting;
    if (!waiting_block_read(&waiting, value)) return ERR_FORMAT;
    if (memcmp(waiting.node_id, engine->node_id, NODE_ID_BYTES) == 0 || waiting.told_ms + KEPT_MS < engine_wall_ms(engine))
        return OK;
    rows_put(batch, ROW_KEY(ROW_SISTER_BLOCK, waiting.node_id, waiting.seq), value);
    return OK;
}

static bool was_told(struct engine *engine, const uint8_t *node_id, uint64_t seq, const uint8_t *reader) {
    struct waiting_block waiting;
    SCOPED struct buf value = {0};
    /* No payload goes to a node that is not known to be its reader. That node asks again. */
    if (rows_get(engine->store, ROW_KEY(ROW_SISTER_BLOCK, node_id, seq), &value, NULL) != OK) buf_clear(&value);
    return waiting_block_read(&waiting, bytes_of_buf(&value)) && ids_have_node(waiting.readers, reader);
}

bool sister_reads(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq,
                  const uint8_t reader[static NODE_ID_BYTES]) {
    if (memcmp(node_id, engine->node_id, NODE_ID_BYTES) == 0 || !agency_node_find(gossip_agency(engine->gossip, 0), node_id))
        return false;
    /* A restored node does not know at first what has ended since its backup. */
    if (engine->replaying || engine->unbriefed || awaited_in(engine, node_id, seq)) return false;
    return sent_to_node(&address_of(engine, node_id, seq)->readers, reader) || was_told(engine, node_id, seq, reader);
}

struct loading {
    struct engine *engine;
    struct store_batch *batch;
};

static enum err block_load(void *context, const struct stored_row *row) {
    const struct loading *loading = context;
    struct waiting_block waiting;
    if (!waiting_block_read(&waiting, row->value) || waiting.told_ms + KEPT_MS < engine_wall_ms(loading->engine))
        rows_drop(loading->batch, row->key);
    return OK;
}

enum err sister_blocks_load(struct engine *engine) {
    struct loading loading = {engine, store_batch_new(engine->store)};
    enum err err = rows_load(engine->store, ROW_RANGE(ROW_SISTER_BLOCK), block_load, &loading);
    store_commit(engine->store, loading.batch, 0);
    return err;
}
