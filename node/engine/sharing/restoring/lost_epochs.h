/* lost epochs: epochs that another node of this agency made after the backup from which this node was restored. Their secrets were
   lost with that node. Their readers still have the secrets, and send them to a node that the author's agency has certified with
   its root keys. An agency thus keeps the objects that it published, and can recall them. A node that was made without a backup
   requests all such epochs when it is the only node that its agency has left. PROTOCOL.md 5.16
   Meta: "lost-epochs": when this node was restored, 8 bytes; "lost-ask/NODE": the text of that node's request. */
#ifndef NODE_LOST_EPOCHS_H
#define NODE_LOST_EPOCHS_H

#include "crypto/agency.h"
#include "gossip/codec/schema.h"
#include "node/engine/base/ownlog/statement.h"

#define LOST_ASK_TYPE   "comity-epochs-lost"
#define LOST_GIVEN_TYPE "comity-epochs-back"
/* size of one requested range: the id of the node that made the epochs, and the numbers of the first and last EPOCH entry */
#define LOST_LOG_BYTES (NODE_ID_BYTES + 8 + 8)

struct matter_visitor;

struct lost_ask {
    /* the epochs whose lost secrets are requested: one range of EPOCH entry numbers for each node's log, LOST_LOG_BYTES each */
    struct bytes logs;
};
struct lost_given {
    uint8_t node_id[NODE_ID_BYTES]; /* the node in whose log the epochs were created whose secrets this message delivers */
    struct bytes epochs;            /* concatenated epoch numbers and secrets, LATE_SECRET_BYTES each (late_epochs.h) */
};
SCHEMA_FOR(lost_ask);
SCHEMA_FOR(lost_given);

/* State of recovering the epoch secrets of this agency's lost nodes. Zero-initialise. Times are monotonic unless noted. */
struct lost_epochs {
    /* when to check next for epochs whose secrets are missing; 0: this node was not restored from a backup, or was restored long
       ago */
    uint64_t due_ms;
    uint64_t since_ms; /* wall clock: when this node was restored */
    bool lacking;      /* the last check found epochs of this agency whose secrets this node lacks */
    uint64_t again_ms; /* when all partners are next asked again for the missing epoch secrets */
    /* sum, over the logs of this agency's other nodes, of the highest number of an epoch whose secret this node lacks; if the sum
       grows, all partners are asked again for the secrets */
    uint64_t last;
    /* how many of the known nodes (the list node_levels_of(engine)) have been asked for the lost epoch secrets so far */
    size_t asked;
    /* when this node next answers the stored requests of other nodes for lost epoch secrets; 0: no request is waiting */
    uint64_t asked_ms;
    /* when to check whether this node is the only one that its agency has left, in which case it asks for the other nodes' epoch
       secrets */
    uint64_t alone_ms;
    /* a restored node shows no objects until this time, while it waits for other nodes to send the epoch secrets that it lacks; 0:
       no node was asked yet */
    uint64_t until_ms;
};

/* Must a restored node still wait for lost epoch secrets before it shows objects? The node that it replaces may have recalled
   objects, in blocks whose secrets only their readers still have. The first call asks the readers, who get a short time to
   reply. */
bool lost_epochs_awaited(struct engine *engine);

/* Versions that this agency wrote before this time may still reach a restored node, even if it knows of no gap: its partners may
   have been away too. UINT64_MAX: it knows of a gap. 0: it was not restored, or long ago. */
uint64_t lost_epochs_unseen_ms(struct engine *engine);

void lost_epochs_begin(struct engine *engine); /* starts recovering lost epoch secrets; call when a restored node has caught up */
/* Call for each EPOCH entry that arrives. The lost node's last ones may come late, from a partner that was away. */
void lost_epochs_arrived(struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]);
/* Call when this node pins a partner, or a partner pins it. Unpinning may have dropped the request or its answer. */
void lost_epochs_pinned(struct engine *engine);
enum err lost_epochs_load(struct engine *engine);
void lost_epochs_work(struct engine *engine);
void lost_epochs_matters(struct engine *engine, const struct matter_visitor *visitor);
statement_handler lost_epochs_asked, lost_epochs_given;

#endif
