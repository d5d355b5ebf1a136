/* Reads stored blocks again once the secret of their epoch has come late (restoring/late_epochs.h). */
#include "crypto/secret.h"
#include "crypto/units.h"
#include "gossip/core/author.h"
#include "node/engine/sharing/restoring/late_epochs.h"
#include "node/engine/sharing/ingest/reader.h"
#include "node/engine/base/ownlog/prekeys.h"
#include "node/engine/holdings/recall/recalls.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"

#include <string.h>

#define SOON_MS     10000 /* delay before a secret is tried again, so that the rest of its log can arrive first */
#define BLOCKS_EACH 64    /* most stored blocks that are read again with a newly received epoch secret in one round of the loop */

struct given {
    struct engine *engine;
    /* which of the stored epoch secrets that other nodes sent is to be loaded, given by its key in the store; "": any of them */
    const struct row_key *wanted;
    uint8_t node_id[NODE_ID_BYTES];
    uint64_t epoch;
    uint8_t secret[EPOCH_SECRET_BYTES];
    unsigned seen;
};

/* Picks one received epoch secret at random, so that one whose EPOCH entry has not arrived yet does not hold up the others. */
static bool given_pick(void *context, const struct stored_row *row) {
    struct given *given = context;
    if (row->value.size != EPOCH_SECRET_BYTES || (given->wanted->text[0] && strcmp(row->key.text, given->wanted->text) != 0))
        return true;
    if (random_below(&given->engine->random, ++given->seen) != 0) return true;
    memcpy(given->node_id, row->id, NODE_ID_BYTES);
    given->epoch = row->numbers[0];
    memcpy(given->secret, row->value.data, row->value.size);
    return true;
}

struct rereading {
    struct engine *engine;
    uint64_t epoch, next, until_ms;
    unsigned read;
};

/* Callback for each log entry after an epoch's secret has arrived: reads the epoch's stored blocks, which this node could so far
   only relay. */
static bool block_again(void *context, uint64_t seq, bool verified, struct bytes bytes) {
    struct rereading *rereading = context;
    struct entry entry;
    struct block_body body;
    (void)verified;
    if (rereading->read == BLOCKS_EACH) return false;
    rereading->next = seq + 1;
    if (bytes.size < ENTRY_HEADER_BYTES || bytes.data[1] != ENTRY_BLOCK) return true;
    if (entry_parse(&entry, bytes) != OK || entry.time_ms > rereading->until_ms) {
        rereading->next = 0;
        return false;
    }
    if (block_body_read(&body, entry.body) == OK && body.epoch_seq == rereading->epoch)
        rereading->read += reader_again(rereading->engine, entry.node_id, seq, &body);
    return true;
}

/* Reads an epoch's blocks with that epoch's secret, which another node has sent to this one. OK: the stored secret is no longer
   needed. ERR_BUSY: more blocks remain to be read. ERR_NOT_FOUND: retry later. */
static enum err given_take(struct engine *engine, const struct given *given) {
    const uint8_t *node_id = given->node_id;
    SCOPED struct buf bytes = {0};
    struct entry entry;
    bool verified;
    struct rereading rereading = {.engine = engine, .epoch = given->epoch};
    enum err err = epochs_given(engine, node_id, rereading.epoch, given->secret);
    if (err != OK) return err == ERR_NOT_FOUND || err == ERR_BUSY ? ERR_NOT_FOUND : OK;
    err = store_entry(engine->store, node_id, rereading.epoch, &bytes, &verified);
    if (err == OK) err = entry_parse(&entry, bytes_of_buf(&bytes));
    if (err == OK) rereading.until_ms = entry.time_ms + AUTHOR_EPOCH_MS + DAY_MS / 12;
    rereading.next = late_epochs_of(engine)->next > 0 ? late_epochs_of(engine)->next : rereading.epoch + 1;
    if (err == OK) err = store_entries(engine->store, node_id, rereading.next, block_again, &rereading);
    late_epochs_of(engine)->next = rereading.next;
    if (err == ERR_CORRUPT || err == ERR_IO) return ERR_NOT_FOUND; /* the secret stays until the log can be read */
    return err == OK && rereading.read == BLOCKS_EACH && rereading.next != 0 ? ERR_BUSY : OK;
}

void reader_reread(struct engine *engine) {
    struct late_epochs *late_epochs = late_epochs_of(engine);
    const uint64_t now_ms = engine_monotonic_ms(engine);
    if (late_epochs->taken_ms == 0 || now_ms < late_epochs->taken_ms || recalls_of(engine)->writing) return;
    struct given given = {.engine = engine, .wanted = &late_epochs->row};
    store_wait(engine->store);
    if (rows_each(engine->store, ROW_RANGE(ROW_LATE_GIVEN), given_pick, &given) != OK || given.seen == 0) {
        late_epochs->taken_ms = 0;
        late_epochs->row = (struct row_key){0};
        return;
    }
    const struct row_key key = ROW_KEY(ROW_LATE_GIVEN, given.node_id, given.epoch);
    const enum err err = given_take(engine, &given);
    if (err == OK) {
        struct store_batch *batch = store_batch_new(engine->store);
        rows_drop(batch, key);
        store_commit(engine->store, batch, 0);
    }
    late_epochs->row = err == ERR_BUSY ? key : (struct row_key){0};
    if (err != ERR_BUSY) late_epochs->next = 0;
    late_epochs->taken_ms = err == ERR_NOT_FOUND ? now_ms + SOON_MS / given.seen : 1;
    secret_wipe(given.secret, sizeof given.secret);
}
