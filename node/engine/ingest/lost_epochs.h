/* lost epochs: those that another node of this agency made after the backup of which this node was made. Their secrets went with the lost node; its readers
   have them, and give them to a node that the author's agency has certified by its root keys. So an agency goes on holding what it published, and can take it
   back. A node that was made without a backup asks for all of them, when it is the only one that its agency has left.
   PROTOCOL.md 5.16

   Meta: "lost-epochs", when this node was restored: 8; "lost-ask/NODE", what that node asked for: its text. */
#ifndef NODE_LOST_EPOCHS_H
#define NODE_LOST_EPOCHS_H

#include "crypto/agency.h"
#include "gossip/schema.h"
#include "node/engine/ownlog/statement.h"

#define LOST_ASK_TYPE   "comity-epochs-lost"
#define LOST_GIVEN_TYPE "comity-epochs-back"
#define LOST_LOG_BYTES                                                                                                             \
    (NODE_ID_BYTES + 8 + 8) /* the author's node, numbers of the first and the last EPOCH entry that is asked for */

struct matter_visitor;

struct lost_ask {
    struct bytes logs; /* LOST_LOG_BYTES each */
};
struct lost_given {
    uint8_t node_id[NODE_ID_BYTES]; /* whose epochs they are */
    struct bytes epochs;            /* as of a grant (grants.h) */
};
SCHEMA_FOR(lost_ask);
SCHEMA_FOR(lost_given);

/* Zero-initialise. Times are monotonic. */
struct lost_epochs {
    uint64_t due_ms;   /* when to look for lost epochs next; 0: this node was not restored, or long ago */
    uint64_t since_ms; /* wall clock: when it was restored */
    bool lacking;      /* at the last look something was lost */
    uint64_t again_ms; /* when all partners are asked again */
    uint64_t last;     /* sum of the last numbers that were asked for */
    size_t asked;      /* so many of announced_of(engine) were */
    uint64_t asked_ms; /* when to answer those who ask this node; 0: nobody does */
    uint64_t alone_ms; /* when to look whether this node is the only one left */
    uint64_t until_ms; /* so long objects wait for the first answers; 0: nobody was asked yet */
};

/* What the lost node took back for one that was lost before it stands in blocks that only their readers can open for this node. They are asked before
   anything is shown, and have a moment to answer. */
bool lost_epochs_awaited(struct engine *engine);

void lost_epochs_begin(struct engine *engine); /* this node was restored, and has caught up */
enum err lost_epochs_load(struct engine *engine) MUST_USE;
void lost_epochs_work(struct engine *engine);
void lost_epochs_matters(struct engine *engine, const struct matter_visitor *visitor);
statement_handler lost_epochs_asked, lost_epochs_given;

#endif
