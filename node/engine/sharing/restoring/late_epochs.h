/* late epochs: sends the secret of an epoch again that its reader could not open. Say A1 seals an epoch to a prekey of B1, and
   the two are cut off for weeks. By then B1 has deleted that prekey (ownlog/prekeys.h), and can neither open the epoch nor tell
   it from those for other nodes. A1 knows its readers. It sends the secrets when a newer prekey of B1 arrives late, since its
   own entries were then late too, and when B1 asks: because it has only just pinned A, or has fetched A1's log late. PROTOCOL.md
   5.16

   A row of ROW_LATE_OWED has the time from which secrets are owed, and those for copies, 8 bytes each. */
#ifndef NODE_LATE_EPOCHS_H
#define NODE_LATE_EPOCHS_H

#include "gossip/records/entry.h"
#include "gossip/codec/schema.h"
#include "node/engine/sharing/restoring/lost_epochs.h"
#include "node/engine/base/ownlog/epochs.h"
#include "node/engine/base/ownlog/statement.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/state.h"

#define LATE_ASK_TYPE   "comity-epochs-ask"
#define LATE_GIVEN_TYPE "comity-epochs"
/* size of one resent epoch secret: the number of its EPOCH entry (8 bytes), then the secret */
#define LATE_SECRET_BYTES (8 + EPOCH_SECRET_BYTES)
#define LATE_SECRETS_MAX  100 /* most epoch secrets in one statement */

struct late_ask {
    uint64_t since_ms;
};
struct late_given {
    /* the epoch secrets being sent: for each, the number of its EPOCH entry and the secret, LATE_SECRET_BYTES in all */
    struct bytes epochs;
};
SCHEMA_FOR(late_ask);
SCHEMA_FOR(late_given);

/* State of sending and receiving the secrets of epochs that their readers could not open. Zero-initialise. */
struct late_epochs {
    /* monotonic times at which next to send the epoch secrets that other nodes lack (due_ms), and to read blocks with the secrets
       that this node has received (taken_ms); 0: there are none */
    uint64_t due_ms, taken_ms;
    /* `row`: store key of the received epoch secret whose blocks are being read ("": none); `next`: the next log entry to read. */
    struct row_key row;
    uint64_t next;
    /* monotonic time at which to ask the authors of epochs that arrived late for their secrets; 0: no such epoch is waiting */
    uint64_t ask_ms;
    bool heirs; /* there may be unhandled notices that a restored node has replaced a lost one (heirs.h) */
    struct lost_epochs lost;
};
MODULE_STATE(late_epochs);

/* Epoch secrets that are being sent to one node. */
struct secrets_send {
    struct engine *engine;
    const uint8_t *node_id; /* the node that receives the secrets */
    const uint8_t *author;  /* the node that created the epochs whose secrets are being sent; null: this node */
    struct store_batch *batch;
    struct buf epochs;
    unsigned strength; /* all kinds of keys (STRENGTH_* bits) that may protect any of the epochs whose secrets are being sent */
    enum err err;
};
/* Calls `visit` for each stored record of an epoch that the node `author` made (ownlog/epochs.h). `visit` calls secrets_send_add
   for those epochs whose secrets are to be sent to another node. */
void secrets_send_each(struct secrets_send *send, const uint8_t author[static NODE_ID_BYTES], rows_visitor *visit, void *context);
void secrets_send_add(struct secrets_send *send, uint64_t epoch, const uint8_t secret[static EPOCH_SECRET_BYTES]);
/* Finishes sending epoch secrets to another node: commits the batch, and deletes that node's stored request. False: sending failed
   and nothing was committed; retry later. */
bool secrets_send_end(struct secrets_send *send, struct row_key request) MUST_USE;
/* Stores an epoch's secret that another node has sent, until the epoch's blocks have been read with it. */
void late_epochs_keep(struct engine *engine, struct store_batch *batch, const uint8_t node_id[static NODE_ID_BYTES], uint64_t epoch,
                      const uint8_t secret[static EPOCH_SECRET_BYTES]);

enum err late_epochs_load(struct engine *engine);
void late_epochs_work(struct engine *engine);
/* Records that the node `node_id` must be sent the secrets of this node's epochs since `since_ms` of which it is a reader.
   A restored node then also gets copies of what it lacks since `copies_ms` (gaps_copy); 0: it is none. */
void late_epochs_owe(struct engine *engine, struct store_batch *batch, const uint8_t node_id[static NODE_ID_BYTES],
                     uint64_t since_ms, uint64_t copies_ms);
/* Schedules asking a node for what this one has missed of its log since this time. */
void late_epochs_ask(struct engine *engine, struct store_batch *batch, const uint8_t node_id[static NODE_ID_BYTES],
                     uint64_t since_ms);
/* Call when another node's PREKEY entry is stored. If it arrives days late, schedules sending that node our epochs' secrets. */
void late_epochs_prekey(struct engine *engine, struct store_batch *batch, const struct entry *entry);
/* Call when an EPOCH entry is being stored. If another node's epoch arrives so late that its prekey may be deleted here, schedules
   asking its author for the secret. */
void late_epochs_entry(struct engine *engine, struct store_batch *batch, const struct entry *entry);
/* Call when an epoch has been tried. If it did not open and may depend on ML-KEM ciphertexts that this node missed, schedules
   asking its author for the secret. */
void late_epochs_tried(struct engine *engine, const struct epoch *epoch);
/* Asks a newly pinned agency for the secrets of its epochs, and sends it those of this node. It may have sealed to prekeys that are
   deleted by now, and unpinning drops the requests and answers that wait. */
void late_epochs_pinned(struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]);
statement_handler late_epochs_asked, late_epochs_taken;

#endif
