/* grants: epochs that arrived too late. A node deletes its prekeys within days (ownlog/prekeys.h). If an epoch sealed to a deleted
   prekey arrives afterwards, the node can neither open it nor distinguish it from epochs sealed to other nodes. The author knows
   the readers and sends the epochs' secrets again in two cases: when it receives a reader's newer prekey late (its own entries were
   then late as well), and when a node that has only just pinned it asks for them. PROTOCOL.md 5.16
   Meta: "grant/NODE", a node to which secrets are owed: the start time, 8 bytes.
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
#define GRANT_BYTES    (8 + EPOCH_SECRET_BYTES) /* number of the EPOCH entry, secret */
#define GRANTS_MAX     100                      /* per statement */

struct grant_ask {
    uint64_t since_ms;
};
struct grant {
    struct bytes epochs; /* GRANT_BYTES each */
};
SCHEMA_FOR(grant_ask);
SCHEMA_FOR(grant);

/* Zero-initialise. */
struct grants {
    uint64_t due_ms, taken_ms; /* monotonic: when the owed and the received rows are processed next; 0: there are none */
    /* The granted epoch whose blocks are being read: its row ("" for none) and the next entry to read. */
    char row[STORE_META_KEY_BYTES_MAX + 1];
    uint64_t next;
    bool heirs; /* a node may have succeeded a lost node (successors.h) */
    struct lost_epochs lost;
};
MODULE_STATE(grants);

/* Secrets that are being sent to one node. */
struct giving {
    struct engine *engine;
    const uint8_t *node_id; /* the recipient */
    const uint8_t *author;  /* the author of the epochs; null: this node */
    struct store_batch *batch;
    struct buf epochs;
    unsigned strength; /* everything that one of these epochs may be sealed with */
    enum err err;
};
/* Calls `visit` for each row of an author's epochs (ownlog/epochs.h). `visit` calls giving_put for the epochs to send. */
void giving_epochs(struct giving *giving, const uint8_t author[static NODE_ID_BYTES], store_visit_meta *visit, void *context);
void giving_put(struct giving *giving, uint64_t epoch, const uint8_t secret[static EPOCH_SECRET_BYTES]);
/* Commits the batch and deletes `row`, which held the request. False: the caller has to retry. */
bool giving_end(struct giving *giving, const char *row) MUST_USE;
/* Stores a received secret until the epoch's blocks are read. */
void grants_keep(struct engine *engine, struct store_batch *batch, const uint8_t node_id[static NODE_ID_BYTES], uint64_t epoch,
                 const uint8_t secret[static EPOCH_SECRET_BYTES]);

enum err grants_load(struct engine *engine) MUST_USE;
void grants_work(struct engine *engine);
/* Records that `node_id` is owed the secrets of all own epochs since `since_ms` of which it is a reader. */
void grants_owe(struct engine *engine, struct store_batch *batch, const uint8_t node_id[static NODE_ID_BYTES], uint64_t since_ms);
/* A PREKEY entry of another node is being stored. */
void grants_prekey(struct engine *engine, struct store_batch *batch, const struct entry *entry);
/* Call when an agency was pinned: it may have been sealing epochs to this node for a long time. */
void grants_pinned(struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]);
statement_handler grants_asked, grants_taken;

#endif
