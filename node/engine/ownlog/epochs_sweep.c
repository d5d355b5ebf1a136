#include "crypto/secret.h"
#include "crypto/units.h"
#include "node/engine/runtime/runtime.h"
#include "node/engine/ownlog/publisher.h"
#include "node/engine/ownlog/epochs.h"
#include "node/store/keys.h"

#include <stdio.h>
#include <stdlib.h>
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

struct row {
    char name[STORE_META_KEY_BYTES_MAX + 1];
    bool secret;
};
struct rows {
    const char *after;
    struct row list[EACH];
    size_t count;
};

static bool row_visit(void *context, const char *key, struct bytes value) {
    struct rows *rows = context;
    if (strcmp(key, rows->after) <= 0 || !epochs_row_ours(value)) return true;
    struct row *row = &rows->list[rows->count++];
    snprintf(row->name, sizeof row->name, "%s", key);
    row->secret = epochs_row_secret(value) != NULL;
    return rows->count < EACH;
}

/* Is this epoch's secret still needed? It is if a block of the epoch is stored here, or can still arrive. */
static bool needed(struct engine *engine, const struct entry *epoch, uint64_t now_ms, epochs_block_test *spare) {
    struct looking looking = {
        .engine = engine, .epoch_seq = epoch->seq, .epoch_ms = epoch->time_ms, .now_ms = now_ms, .spare = spare};
    return store_entries(engine->store, epoch->node_id, epoch->seq + 1, entry_visit, &looking) != OK || looking.used;
}

bool epochs_needed(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq, uint64_t now_ms,
                   epochs_block_test *spare) {
    struct buf bytes = {0};
    struct entry entry;
    bool verified;
    bool use = store_entry(engine->store, node_id, seq, &bytes, &verified) == OK &&
               entry_parse(&entry, bytes_of_buf(&bytes)) == OK && entry.time_ms + PUBLISHER_EXPIRE_MS + BLOCKS_MS > now_ms &&
               needed(engine, &entry, now_ms, spare);
    buf_free(&bytes);
    return use;
}

static void row_look(struct engine *engine, const struct row *row, uint64_t now_ms) {
    const char *hex = row->name + strlen(META_EPOCH);
    struct buf bytes = {0};
    struct entry entry;
    uint8_t node_id[NODE_ID_BYTES];
    bool verified;
    bool here = strlen(hex) == 2 * NODE_ID_BYTES + 17 && hex_decode(node_id, sizeof node_id, bytes_of(hex, 2 * NODE_ID_BYTES)) &&
                store_entry(engine->store, node_id, strtoull(hex + 2 * NODE_ID_BYTES + 1, NULL, 16), &bytes, &verified) == OK &&
                entry_parse(&entry, bytes_of_buf(&bytes)) == OK;
    bool use = here && needed(engine, &entry, now_ms, NULL);
    struct store_batch *batch =
        here && !use && row->secret && now_ms > entry.time_ms + FRESH_MS ? store_batch_new(engine->store) : NULL;
    if (batch) {
        store_batch_meta(batch, row->name, bytes_of_text("1"));
        store_commit(engine->store, batch, 0);
    }
    /* The first release did not store epoch secrets. Ask the key process for this epoch's secret now, while the prekey that opens
       the epoch still exists. */
    if (use && !row->secret && memcmp(node_id, engine->node_id, NODE_ID_BYTES) != 0) epochs_arrived(engine, &entry);
    buf_free(&bytes);
}

void epochs_sweep(struct engine *engine, uint64_t now_ms) {
    struct rows rows = {.after = epochs_of(engine)->swept};
    if (store_meta_each(engine->store, META_EPOCH, row_visit, &rows) != OK) return;
    for (size_t i = 0; i < rows.count; i++) row_look(engine, &rows.list[i], now_ms);
    snprintf(epochs_of(engine)->swept, sizeof epochs_of(engine)->swept, "%s", rows.count == EACH ? rows.list[EACH - 1].name : "");
}
