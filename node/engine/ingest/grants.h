/* grants: epochs that came too late. A node lets its prekeys go within days (ownlog/prekeys.h); what was sealed to one of them and arrives behind that, it
   cannot open, nor tell from what is sealed to others. Its author, who knows the readers, gives it the epochs' secrets again: when it hears late of a reader's
   newer prekey, since then its own entries were late as well, and when a node that pinned it only now asks. PROTOCOL.md 5.16

   Meta: "grant/NODE", to whom they are to be given: since when, 8. "secret/granted/NODE/EPOCH", from whom they came, until their blocks are read: the secret. */
#ifndef NODE_GRANTS_H
#define NODE_GRANTS_H

#include "gossip/entry.h"
#include "gossip/schema.h"
#include "node/engine/ingest/lost_epochs.h"
#include "node/engine/ownlog/statement.h"
#include "node/engine/runtime/state.h"

#define GRANT_ASK_TYPE "comity-epochs-ask"
#define GRANT_TYPE     "comity-epochs"
#define GRANT_BYTES    (8 + EPOCH_SECRET_BYTES) /* number of the EPOCH entry, secret */
#define GRANTS_MAX     100                      /* in one statement */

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
    uint64_t due_ms, taken_ms; /* monotonic: when rows of either kind are looked at; 0: there are none */
    /* The granted epoch whose blocks are being read: its row, "" for none, and the entry to go on with. */
    char row[STORE_META_KEY_BYTES_MAX + 1];
    uint64_t next;
    bool heirs; /* somebody follows a lost node (heirs.h) */
    struct lost_epochs lost;
};
MODULE_STATE(grants);

/* Secrets on their way to one node. */
struct giving {
    struct engine *engine;
    const uint8_t *node_id; /* that is given them */
    const uint8_t *author;  /* whose epochs they are; null: this node's own */
    struct store_batch *batch;
    struct buf epochs;
    enum err err;
};
/* Shows `visit` the rows of an author's epochs (ownlog/epochs.h): it puts those that are given. */
void giving_epochs(struct giving *giving, const uint8_t author[static NODE_ID_BYTES], store_visit_meta *visit, void *context);
void giving_put(struct giving *giving, uint64_t epoch, const uint8_t secret[static EPOCH_SECRET_BYTES]);
/* Commits it, without the row that asked for it. False: it has to be tried again. */
bool giving_end(struct giving *giving, const char *row) MUST_USE;
/* A secret that came, until the epoch's blocks are read. */
void grants_keep(struct engine *engine, struct store_batch *batch, const uint8_t node_id[static NODE_ID_BYTES], uint64_t epoch,
                 const uint8_t secret[static EPOCH_SECRET_BYTES]);

enum err grants_load(struct engine *engine) MUST_USE;
void grants_work(struct engine *engine);
/* This node is given the secrets of all own epochs since then that it reads. */
void grants_owe(struct engine *engine, struct store_batch *batch, const uint8_t node_id[static NODE_ID_BYTES], uint64_t since_ms);
/* A PREKEY entry of another node is being stored. */
void grants_prekey(struct engine *engine, struct store_batch *batch, const struct entry *entry);
/* An agency was pinned: it may have sealed to this node for long. */
void grants_pinned(struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]);
statement_handler grants_asked, grants_taken;

#endif
