#include "crypto/secret.h"
#include "crypto/units.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/base/ownlog/publisher.h"
#include "node/engine/base/ownlog/epochs.h"

#include <string.h>

/* Deletes epoch secrets that are no longer needed, a few per call. Recalled and expired blocks then stay unreadable even if
   keys are stolen later. */

#define EACH       4                            /* most stored epochs checked per call */
#define FRESH_MS   (7 * DAY_MS)                 /* until an epoch is this old, its blocks may still arrive */
#define BLOCKS_MS  (26 * HOUR_MS)               /* an epoch's last block is written at most a day after the epoch begins */
#define BLOCKS_MAX (AUTHOR_EPOCH_BLOCKS + 4096) /* most log entries searched for blocks after an epoch's entry */

struct looking {
    struct engine *engine;
    uint64_t epoch_seq, epoch_ms, now_ms;
    epochs_block_test *spare;
    unsigned seen;
    bool used;
};

static bool entry_visit(void *context, uint64_t seq, bool verified, struct bytes bytes) {
    struct looking *looking = context;
    struct engine *engine = looking->engine;
    struct entry entry;
    struct block_body body;
    (void)verified;
    if (++looking->seen > BLOCKS_MAX || bytes.size < ENTRY_HEADER_BYTES) return false;
    /* only BLOCK entries can use the epoch, so skip the other log entries without parsing them */
    if (bytes.data[1] != ENTRY_BLOCK) return true;
    if (entry_parse(&entry, bytes) != OK || entry.time_ms > looking->epoch_ms + BLOCKS_MS) return false;
    if (block_body_read(&body, entry.body) != OK || body.epoch_seq != looking->epoch_seq) return true;
    if (looking->spare && looking->spare(engine, entry.node_id, seq)) return true;
    looking->used = store_payload_exists(engine->store, entry.node_id, seq) ||
                    (body.expires_ms > looking->now_ms && !gossip_recalled(engine->gossip, entry.node_id, seq));
    return !looking->used;
}

/* An epoch that this node can read. */
struct swept_epoch {
    uint8_t node_id[NODE_ID_BYTES];
    uint64_t seq;
    bool secret;
};

struct sweep_turn {
    struct row_key after;
    struct swept_epoch list[EACH];
    size_t count;
};

static bool epoch_gather(void *context, const struct stored_row *row) {
    struct sweep_turn *turn = context;
    if (strcmp(row->key.text, turn->after.text) <= 0 || !epochs_row_ours(row->value)) return true;
    struct swept_epoch *epoch = &turn->list[turn->count++];
    *epoch = (struct swept_epoch){.seq = row->numbers[0], .secret = epochs_row_secret(row->value) != NULL};
    memcpy(epoch->node_id, row->id, NODE_ID_BYTES);
    turn->after = row->key;
    return turn->count < EACH;
}

/* Is this epoch's secret still needed? It is if a block of the epoch is stored here, or can still arrive. */
static bool needed(struct engine *engine, const struct entry *epoch, uint64_t now_ms, epochs_block_test *spare) {
    struct looking looking = {
        .engine = engine, .epoch_seq = epoch->seq, .epoch_ms = epoch->time_ms, .now_ms = now_ms, .spare = spare};
    return store_entries(engine->store, epoch->node_id, epoch->seq + 1, entry_visit, &looking) != OK || looking.used;
}

bool epochs_needed(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq, uint64_t now_ms,
                   epochs_block_test *spare) {
    SCOPED struct buf bytes = {0};
    struct entry entry;
    bool verified;
    return store_entry(engine->store, node_id, seq, &bytes, &verified) == OK && entry_parse(&entry, bytes_of_buf(&bytes)) == OK &&
           entry.time_ms + PUBLISHER_EXPIRE_MS + BLOCKS_MS > now_ms && needed(engine, &entry, now_ms, spare);
}

static void row_look(struct engine *engine, const struct swept_epoch *row, uint64_t now_ms) {
    SCOPED struct buf bytes = {0};
    struct entry entry;
    const uint8_t *node_id = row->node_id;
    bool verified;
    bool here =
        store_entry(engine->store, node_id, row->seq, &bytes, &verified) == OK && entry_parse(&entry, bytes_of_buf(&bytes)) == OK;
    bool use = here && needed(engine, &entry, now_ms, NULL);
    if (here && !use && row->secret && now_ms > entry.time_ms + FRESH_MS) {
        struct store_batch *batch = store_batch_new(engine->store);
        rows_put(batch, ROW_KEY(ROW_EPOCH, node_id, row->seq), bytes_of_text("1"));
        store_commit(engine->store, batch, 0);
    }
    /* The first release did not store epoch secrets. Ask the key process for this epoch's secret now, while the prekey that opens
       the epoch still exists. */
    if (use && !row->secret && memcmp(node_id, engine->node_id, NODE_ID_BYTES) != 0) epochs_arrived(engine, &entry);
}

void epochs_sweep(struct engine *engine, uint64_t now_ms) {
    struct sweep_turn turn = {.after = epochs_of(engine)->swept};
    if (rows_each_from(engine->store, ROW_RANGE(ROW_EPOCH), turn.after, epoch_gather, &turn) != OK) return;
    for (size_t i = 0; i < turn.count; i++) row_look(engine, &turn.list[i], now_ms);
    epochs_of(engine)->swept = turn.count == EACH ? turn.after : (struct row_key){0};
}
