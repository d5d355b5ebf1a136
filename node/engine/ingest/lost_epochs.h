/* lost epochs: epochs that another node of this agency made after the backup from which this node was restored. Their secrets were
   lost with that node. Their readers still have the secrets, and send them to a node that the author's agency has certified with
   its root keys. An agency thus keeps the objects that it published, and can recall them. A node that was made without a backup
   requests all such epochs when it is the only node that its agency has left. PROTOCOL.md 5.16
   Meta: "lost-epochs": when this node was restored, 8 bytes; "lost-ask/NODE": the text of that node's request. */
#ifndef NODE_LOST_EPOCHS_H
#define NODE_LOST_EPOCHS_H

#include "crypto/agency.h"
#include "gossip/codec/schema.h"
#include "node/engine/ownlog/statement.h"

#define LOST_ASK_TYPE   "comity-epochs-lost"
#define LOST_GIVEN_TYPE "comity-epochs-back"
#define LOST_LOG_BYTES                                                                                                             \
    (NODE_ID_BYTES + 8 + 8) /* the author's node, and the numbers of the first and the last requested EPOCH entry */

struct matter_visitor;

struct lost_ask {
    struct bytes logs; /* LOST_LOG_BYTES each */
};
struct lost_given {
    uint8_t node_id[NODE_ID_BYTES]; /* the author of the epochs */
    struct bytes epochs;            /* same format as in a grant (grants.h) */
};
SCHEMA_FOR(lost_ask);
SCHEMA_FOR(lost_given);

/* Zero-initialise. Times are monotonic. */
struct lost_epochs {
    uint64_t due_ms;   /* when to look for lost epochs next; 0: this node was not restored, or long ago */
    uint64_t since_ms; /* wall clock: when this node was restored */
    bool lacking;      /* the last check found lost epochs */
    uint64_t again_ms; /* when all partners are asked again */
    uint64_t last;     /* sum of the last requested number of each log */
    size_t asked;      /* how many nodes of announced_of(engine) were asked */
    uint64_t asked_ms; /* when to reply to other nodes' requests; 0: there are none */
    uint64_t alone_ms; /* when to check whether this node is the only one left */
    uint64_t until_ms; /* until then objects wait for the first replies; 0: no node was asked yet */
};

/* The lost node may have recalled objects of a node that was lost earlier. These recalls are in blocks whose secrets this node can
   get only from their readers. The readers are asked before any object is shown, and have a short time to reply. */
bool lost_epochs_awaited(struct engine *engine);

void lost_epochs_begin(struct engine *engine); /* this node was restored, and has caught up */
enum err lost_epochs_load(struct engine *engine) MUST_USE;
void lost_epochs_work(struct engine *engine);
void lost_epochs_matters(struct engine *engine, const struct matter_visitor *visitor);
statement_handler lost_epochs_asked, lost_epochs_given;

#endif
