/* erasures: repeats a `comity ledger erase` at all nodes of the agency, including nodes that were offline. The node that received
   the command tracks the nodes that have not erased yet. Each other node keeps the value until no data about it is left there. Meta
   "secret/erasure/NUMBER". */
#ifndef NODE_ERASURES_H
#define NODE_ERASURES_H

#include "node/engine/law/nodes/questions.h"

struct matter_visitor;

/* A pending erasure: one that this node has to carry out or, if `value` is empty, one that it waits for other nodes to finish. */
struct erasure {
    uint8_t id[QUESTION_ID_BYTES], node_id[NODE_ID_BYTES]; /* id of the erasure request, and of the node that sent it */
    /* time of the erasure at the requesting node; data written later is not erased */
    uint64_t since_ms;
    struct bytes by, value, reason;
    /* At the node that requested the erasure: the ids of the sibling nodes that have not erased the data yet. At a node that was
       asked to erase: empty until it has answered the request, and then its own id. */
    struct bytes left;
    uint64_t own_end; /* the number of this node's next log entry when it first carried the erasure out; 0: it has not yet */
};
SCHEMA_FOR(erasure);

struct erasures;
enum err erasures_load(struct engine *engine, struct erasures **out);
void erasures_free(struct erasures *erasures);
void erasures_work(struct engine *engine, struct erasures *erasures);
uint64_t erasures_due_ms(const struct erasures *erasures);

/* Records an erasure that this node is about to request from the agency's other nodes, whose ids are in `left`. */
enum err erasure_begin(struct engine *engine, struct store_batch *batch, struct erasures *erasures, const struct erasure *erasure);
/* Records an erasure that another node requests from this node. */
enum err erasure_take(struct engine *engine, struct store_batch *batch, struct erasures *erasures, const struct erasure *erasure);
/* Records that the node `node_id` has completed the erasure. */
void erasure_done(struct engine *engine, struct store_batch *batch, struct erasures *erasures,
                  const uint8_t id[static QUESTION_ID_BYTES], const uint8_t node_id[static NODE_ID_BYTES]);
void erasures_matters(const struct engine *engine, const struct erasures *erasures, const struct matter_visitor *visitor);

#endif
