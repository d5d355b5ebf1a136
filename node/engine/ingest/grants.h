/* grants: epochs that arrived too late. A node deletes its prekeys within days (ownlog/prekeys.h). If an epoch sealed to a deleted
   prekey arrives afterwards, the node can neither open it nor distinguish it from epochs sealed to other nodes. The author knows
   the readers and sends the epochs' secrets again in two cases: when it receives a reader's newer prekey late (its own entries were
   then late as well), and when a node asks for them, because it has only just pinned the author or has fetched its log late.
   PROTOCOL.md 5.16
   Meta: "grant/NODE", a node to which secrets are owed: the start time, 8 bytes.
   "grant-ask/NODE/TIME", an epoch of NODE from that time has arrived late, and NODE has not been asked yet.
   "secret/granted/NODE/EPOCH", a secret received for an epoch of NODE, kept until the epoch's blocks are read. */
#ifndef NODE_GRANTS_H
#define NODE_GRANTS_H

#include "gossip/records/entry.h"
#include "gossip/codec/schema.h"
#include "node/engine/ingest/lost_epochs.h"
#include "node/engine/ownlog/statement.h"
#include "node/engine/runtime/state.h"

#define GRANT_ASK_TYPE "comity-epochs-ask"
#define GRANT_TYPE     "comity-epochs"
/* size of one resent epoch secret: the number of its EPOCH entry (8 bytes), then the secret */
#define GRANT_BYTES (8 + EPOCH_SECRET_BYTES)
#define GRANTS_MAX  100 /* most epoch secrets in one statement */

struct grant_ask {
    uint64_t since_ms;
};
struct grant {
    struct bytes epochs; /* concatenated epoch numbers and secrets, GRANT_BYTES each */
};
SCHEMA_FOR(grant_ask);
SCHEMA_FOR(grant);

/* State of sending and receiving the secrets of epochs that their readers could not open. Zero-initialise. */
struct grants {
    /* monotonic times at which to next send owed epoch secrets, and to use received ones; 0: there are none */
    uint64_t due_ms, taken_ms;
    /* `row`: store key of the received epoch secret whose blocks are being read ("": none); `next`: the next log entry to read. */
    char row[STORE_META_KEY_BYTES_MAX + 1];
    uint64_t next;
    uint64_t ask_ms; /* monotonic: when the authors of late epochs are asked; 0: there are none */
    bool heirs;      /* there may be unhandled notices that a restored node has replaced a lost one (successors.h) */
    struct lost_epochs lost;
};
MODULE_STATE(grants);

/* Epoch secrets that are being sent to one node. */
struct giving {
    struct engine *engine;
    const uint8_t *node_id; /* the node that receives the secrets */
    const uint8_t *author;  /* the node that made the epochs; null: this node */
    struct store_batch *batch;
    struct buf epochs;
    unsigned strength; /* STRENGTH_* bits of all kinds of keys that may protect any of the collected epochs */
    enum err err;
};
/* Calls `visit` for each row of an author's epochs (ownlog/epochs.h). `visit` calls giving_put for the epochs to send. */
void giving_epochs(struct giving *giving, const uint8_t author[static NODE_ID_BYTES], store_visit_meta *visit, void *context);
void giving_put(struct giving *giving, uint64_t epoch, const uint8_t secret[static EPOCH_SECRET_BYTES]);
/* Ends the sending of epoch secrets: commits the batch and deletes the store key `row`, which held the request. False: retry
   later. */
bool giving_end(struct giving *giving, const char *row) MUST_USE;
/* Stores a received secret until the epoch's blocks are read. */
void grants_keep(struct engine *engine, struct store_batch *batch, const uint8_t node_id[static NODE_ID_BYTES], uint64_t epoch,
                 const uint8_t secret[static EPOCH_SECRET_BYTES]);

enum err grants_load(struct engine *engine) MUST_USE;
void grants_work(struct engine *engine);
/* Records that `node_id` is owed the secrets of all own epochs since `since_ms` of which it is a reader. */
void grants_owe(struct engine *engine, struct store_batch *batch, const uint8_t node_id[static NODE_ID_BYTES], uint64_t since_ms);
/* Call when another node's PREKEY entry is stored. If it arrives days late, schedules sending that node our epochs' secrets. */
void grants_prekey(struct engine *engine, struct store_batch *batch, const struct entry *entry);
/* An EPOCH entry is being stored. */
void grants_epoch(struct engine *engine, struct store_batch *batch, const struct entry *entry);
/* Asks a newly pinned agency for the secrets of epochs that it may have sealed to prekeys that this node has since deleted. */
void grants_pinned(struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]);
statement_handler grants_asked, grants_taken;

#endif
