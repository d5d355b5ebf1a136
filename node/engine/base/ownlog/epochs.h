/* epochs: tracks which EPOCH entries are sealed to this node, and the secrets that open their blocks. The key process is asked once
   per epoch. Its answer is stored in a row of ROW_EPOCH, so that after a restart the node knows which directly delivered
   payloads it wants and which recalls need its receipts. The secret is stored with the answer, sealed with the store's key, because
   the short-lived decryption key (prekey) that opened it is deleted within days (prekeys.h). The secret is deleted when no block
   that it opens is stored or can still arrive (epochs_sweep). PROTOCOL.md 5.1 */
#ifndef NODE_EPOCHS_H
#define NODE_EPOCHS_H

#include "crypto/agency.h"
#include "crypto/epoch.h"
#include "gossip/records/entry.h"
#include "node/store/row_key.h"
#include "node/store/store.h"
#include "node/engine/base/runtime/state.h"

#define EPOCHS_HELD 512
/* most epochs of one agency that may wait for the key process to open them, so that no agency fills the table of epochs */
#define EPOCHS_PENDING_EACH 32

struct engine;
struct store_batch;

enum epoch_state { EPOCH_EMPTY, EPOCH_PENDING, EPOCH_NOT_OURS, EPOCH_OURS };
struct epoch {
    enum epoch_state state;
    uint8_t agency_id[AGENCY_ID_BYTES];
    uint8_t node_id[NODE_ID_BYTES];
    uint64_t seq;
    uint64_t dated_ms; /* EPOCH_PENDING: the date of its entry */
    uint64_t used;
    bool again; /* EPOCH_PENDING: an ML-KEM ciphertext was found after the key process was asked, so a refusal is not final */
    uint64_t missed_ms; /* EPOCH_NOT_OURS: the date of ML-KEM ciphertexts that never arrived and might have opened it; 0: none */
    uint8_t secret[EPOCH_SECRET_BYTES];
};
/* A range of a log whose EPOCH entries were postponed: the key process has yet to be asked to open them. */
struct postponed {
    uint8_t agency_id[AGENCY_ID_BYTES];
    uint8_t node_id[NODE_ID_BYTES];
    uint64_t from, until;
    bool awaits; /* these epochs could not be opened, and wait for ML-KEM ciphertexts (pair_texts.h) until epochs_retry is called */
};
struct epochs {
    struct epoch *table; /* the table of epochs in memory, with their secrets: EPOCHS_HELD entries, in guarded memory */
    uint64_t clock;
    struct postponed *postponed;
    size_t postponed_count, postponed_capacity;
    /* store key of the last epoch that the periodic deletion of unneeded epoch secrets (epochs_sweep) has checked; it resumes
       there */
    struct row_key swept;
};
MODULE_STATE(epochs);

/* Does this stored epoch record say that this node is one of the epoch's recipients? */
static inline bool epochs_row_ours(struct bytes row) { return row.size > 0 && row.data[0] == '1'; }
/* Returns the secret in a stored epoch record; null: the first release wrote the record, or the secret is no longer needed. */
static inline const uint8_t *epochs_row_secret(struct bytes row) {
    return epochs_row_ours(row) && row.size == 1 + EPOCH_SECRET_BYTES ? row.data + 1 : NULL;
}

enum err epochs_init(struct engine *engine);
void epochs_free(struct engine *engine);
/* Called when an EPOCH entry is stored. Asks the key process to open the epoch, now or as soon as there is room. */
void epochs_arrived(struct engine *engine, const struct entry *entry);
/* Called for an EPOCH entry that is found when the stored logs are scanned. If a crash has left it unknown whether this node can
   open the epoch, asks the key process to try. */
void epochs_seen(struct engine *engine, struct bytes entry);
/* Returns the epoch of a block, and asks the key process for the epoch's secret (again) if necessary. Null with `busy` set: the
   EPOCH entry is still being written, or there is no room for a request now. Null without `busy`: there is no such epoch. The
   result points into the table of epochs, and is valid until the next lookup. */
const struct epoch *epochs_of_block(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t block,
                                    uint64_t epoch_seq, bool *busy);
/* The key of a block that this node reads. False: it does not, or the epoch's secret is not at hand yet. */
bool epochs_block_key(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t block,
                      const struct block_body *body, uint8_t out[static 32]);
/* epochs_ours tells whether an epoch is sealed to this node. If that is unknown, it asks the key process, which answers later. It
   does not touch the engine's scratch buffers. */
enum ours { OURS_NO, OURS_YES, OURS_UNKNOWN };
enum ours epochs_ours(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq);
/* Asks the key process to open the epochs that were postponed because the table of epochs was full, as far as the table now has
   room. */
void epochs_resume(struct engine *engine);
/* Do epochs of this node wait for ML-KEM ciphertexts? */
bool epochs_await_texts(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES]);
/* Tries again to open the epochs that wait for ML-KEM ciphertexts: those of one node, or of all nodes if `node_id` is null. */
void epochs_retry(struct engine *engine, const uint8_t *node_id);
/* Handles the key process's reply to a request to open an epoch: the epoch's secret, or null and the reason `why`. Work that waited
   for the epoch then continues (reader_released). */
void epochs_opened(struct engine *engine, uint64_t which, const uint8_t *secret, enum err why);
/* Forgets this log's epochs from entry `seq` on, because those entries are being replaced by another branch of the forked log. */
void epochs_truncate(struct engine *engine, struct store_batch *batch, const uint8_t *node_id, uint64_t seq);
void epochs_key_restarted(struct engine *engine);
/* Adds the secret of one of this node's epochs to the batch that stores the epoch. */
void epochs_own(struct engine *engine, struct store_batch *batch, uint64_t seq, const uint8_t secret[static EPOCH_SECRET_BYTES]);
/* Checks `secret` against the stored EPOCH entry `seq` of this node id. ERR_NOT_FOUND: the entry is not stored. ERR_COMMITMENT: the
   secret belongs to another epoch. */
enum err epochs_fit(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq,
                    const uint8_t secret[static EPOCH_SECRET_BYTES], uint8_t agency_id[static AGENCY_ID_BYTES]);
/* Stores an epoch's secret that another node has sent to this node separately. ERR_NOT_FOUND: the epoch's entry is not stored yet.
   ERR_BUSY: the key process is opening the epoch. ERR_COMMITMENT: the secret belongs to another epoch. Must not be called from
   within a step of the core. */
enum err epochs_given(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq,
                      const uint8_t secret[static EPOCH_SECRET_BYTES]);
/* Called once a minute: deletes epoch secrets that are no longer needed, and asks the key process for secrets that are not stored
   yet, while the prekeys that open those epochs still exist. */
void epochs_sweep(struct engine *engine, uint64_t now_ms);
/* Is any block of the epoch stored here, or can one still arrive? Blocks for which `spare` is true do not count. */
typedef bool epochs_block_test(const struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq);
bool epochs_needed(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq, uint64_t now_ms,
                   epochs_block_test *spare);

#endif
