/* sent: whom the blocks of this agency were sealed to. Every node of the agency gives the same answer, whichever of them wrote the
   block, because the readers of each epoch are in the agency's memory. A node of release 0.3.0 or earlier tells nobody, so only it
   can answer for its blocks. gossip/AGENCY.md 6.1

   copied.h leads from an object to its copies, objects/queued.h to the agencies that wait for one, and migrations/old_copies.h adds
   the copies of earlier releases. */
#ifndef NODE_SENT_H
#define NODE_SENT_H

#include "crypto/agency.h"
#include "node/engine/base/memory/memory.h"

#define SENT_AUDIENCE_BYTES 16

/* Names a list of readers, which many epochs share. */
struct sent_audience {
    uint8_t hash[SENT_AUDIENCE_BYTES];
    uint16_t count;
};
SCHEMA_FOR(sent_audience);

struct sent_reader {
    uint8_t node_id[NODE_ID_BYTES];
    uint8_t agency_id[AGENCY_ID_BYTES]; /* zeros: an earlier release sealed to it, and it was not pinned at the upgrade */
    bool heir;                          /* the epoch was sealed to a lost node, from whose backup this one was restored */
};

/* Zero-initialise. */
struct sent_readers {
    struct sent_reader *list;
    size_t count, capacity;
    unsigned strength; /* of the epoch's weakest slot (gossip/records/strength.h) */
};
void sent_readers_free(struct sent_readers *readers);
enum err sent_reader_add(struct sent_readers *readers, const uint8_t *node_id, const uint8_t *agency_id, bool heir);

/* Gets the readers of block `seq` of one of this agency's nodes, also those that are no longer pinned. A replacement after a recall
   is a block of its own, and goes to no other agencies than the block that it replaces. ERR_NOT_FOUND: this node does not know all,
   and only `node_id` can tell; `out` then has those that are known. ERR_MEMORY, ERR_CORRUPT, ERR_IO. */
enum err sent_readers(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq, struct sent_readers *out);
/* The same as ids of nodes, with that of the block's author. */
enum err sent_reader_ids(struct engine *engine, const uint8_t *node_id, uint64_t seq, struct buf *out);
bool sent_to_agency(const struct engine *engine, const struct sent_readers *readers,
                    const uint8_t agency_id[static AGENCY_ID_BYTES]);
bool sent_to_node(const struct sent_readers *readers, const uint8_t node_id[static NODE_ID_BYTES]);

enum sent_state { SENT_NO, SENT_UNKNOWN, SENT_YES };
/* Was the block sealed to this agency? An error gives SENT_UNKNOWN. */
enum sent_state sent_block(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq,
                           const uint8_t agency_id[static AGENCY_ID_BYTES]);

/* Stores all unrevoked nodes of all pinned agencies as an audience. sent_audience_readers reads any audience, with its heirs. */
enum err sent_audience_of_all(struct engine *engine, struct store_batch *batch, struct sent_audience *out);
enum err sent_audience_readers(struct engine *engine, const struct sent_audience *audience, struct sent_readers *out);

/* Records a reader of an epoch whose audience was lost with its author. */
void sent_witness_note(struct engine *engine, struct store_batch *batch, const uint8_t node_id[static NODE_ID_BYTES],
                       uint64_t epoch, const struct sent_reader *reader);
/* Records that this node has accepted `heir` as the heir of the node `lost`. */
void sent_heir_note(struct engine *engine, struct store_batch *batch, const uint8_t heir[static NODE_ID_BYTES],
                    const uint8_t lost[static NODE_ID_BYTES], uint64_t since_ms);
/* The lost node may itself have been an heir, and been backed up before it had all. Then lowers the time from which its own heir is
   served. */
enum err sent_heir_since(const struct engine *engine, const uint8_t lost[static NODE_ID_BYTES], uint64_t *since_ms);
/* When the first own node accepted the heir. UINT64_MAX: none has; 0: that cannot be read. */
uint64_t sent_heir_accepted_ms(const struct engine *engine, const uint8_t heir[static NODE_ID_BYTES]);
/* Had the own node `by` accepted the heir before it wrote entry `seq` of its log? */
bool sent_heir_before(const struct engine *engine, const uint8_t heir[static NODE_ID_BYTES], const uint8_t by[static NODE_ID_BYTES],
                      uint64_t seq);

struct sent_epochs {
    uint64_t last;    /* this node's epochs up to this one are in the memory */
    uint64_t durable; /* the end of this node's log at the last look */
};
MODULE_STATE(sent_epochs);

/* At the start: puts the epochs of the node that last used this store into the memory, as far as they are not there. */
enum err sent_import(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES]);
void sent_work(struct engine *engine);

#endif
