/* pair_texts: finds and keeps the ML-KEM ciphertexts that other nodes made for this node (the reader's side of pairs.h). They
   arrive in a KEM_TEXTS entry, or in the payload of a BLOCK entry that expires. Such a payload can arrive after the epochs that
   need it, or never. So can the slots payload of an epoch with many readers, which is awaited in the same way. PROTOCOL.md 5.1,
   5.15

   Meta keys:
     "pair/NODE/NUMBER": the ciphertext in an author's entry NUMBER. Value: arrival time (8 bytes), prekey id (4), ciphertext.
     "pair-asked/NODE/NUMBER": that entry's ciphertexts have not been searched yet. Value: empty for a KEM_TEXTS entry; for a BLOCK
     entry, its arrival time, its date and its expiry (8 bytes each), and one more number if it has slots. */
#ifndef NODE_PAIR_TEXTS_H
#define NODE_PAIR_TEXTS_H

#include "crypto/units.h"
#include "gossip/records/entry.h"
#include "node/engine/base/runtime/state.h"

/* how long epochs wait for a payload with ciphertexts before their author is asked for their secrets instead */
#define PAIR_TEXTS_WAIT_MS HOUR_MS

struct engine;
struct store_batch;

struct pair_texts {
    /* ciphertexts, and rows of unsearched payloads, were written that a read from the store may not see yet */
    bool texts_written, rows_written;
    uint64_t found;     /* ciphertexts for this node since the start */
    uint64_t forget_ms; /* when old rows are deleted next */
};
MODULE_STATE(pair_texts);

/* Called when a log entry of another node is stored: has its ML-KEM ciphertexts searched, or notes that they are still to come. */
void pair_texts_entry(struct engine *engine, struct store_batch *batch, const struct entry *entry);
/* Called when the payload of a BLOCK entry with keys is stored: has them searched. */
void pair_texts_payload(struct engine *engine, struct store_batch *batch, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq,
                        const struct block_body *body, struct bytes payload);
/* Has this payload with keys yet to be searched? */
bool pair_texts_asked(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq);
/* Appends the slots payload of the epoch with this number and body, if it is stored. Call it after pair_texts_give. */
void pair_texts_slots(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq, struct bytes body,
                      struct buf *out);
/* Receives the result of the key process's search in entry `seq`: the author's node id, and the ciphertext if there is one. */
void pair_texts_found(struct engine *engine, uint64_t seq, struct bytes body);
/* Repeats the searches that have no result. Call it at start-up, and after a restart of the key process. */
void pair_texts_resume(struct engine *engine);
/* Appends a count (1 byte) and the ML-KEM ciphertexts that node `node_id` made for this node, in the format of FRAME_KEY_OPEN. */
void pair_texts_give(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], struct buf *out);

/* The payloads with ciphertexts on which an epoch with this number and date may depend, and that this node has not searched. */
struct unsearched {
    bool awaited; /* one of the payloads with ML-KEM ciphertexts that were not searched yet is expected to arrive soon */
    /* the date of the oldest unsearched payload with ML-KEM ciphertexts that has expired or is overdue; 0: none */
    uint64_t missed_ms;
};
struct unsearched pair_texts_unsearched(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq,
                                        uint64_t dated_ms);

/* Stops waiting for the payloads from entry `seq` on, because another branch of the forked log replaces those entries. */
void pair_texts_truncate(struct engine *engine, struct store_batch *batch, const uint8_t *node_id, uint64_t seq);
/* Once a day, deletes the rows that are older than any prekey that they could serve. Call it only with a confirmed clock. */
void pair_texts_forget(struct engine *engine, uint64_t now_ms);

#endif
