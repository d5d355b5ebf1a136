/* decisions: from which of the agency's nodes a decision came, and what becomes of it when that node is stolen (theft_rules.h).

   Somebody releases a partner's rule at node a2. The fact that a1 gets names no node, so a1 notes for itself that a2 sent it. Then
   a2 is revoked as stolen. a1 replaces the fact by its suspended form, an ordinary change that reaches a3 too, even if a3 had the
   release from a1 or runs an earlier release. A person's next decision on the rule replaces it again. Grants of access have more
   exact origins, and a way to be confirmed: origins.h.

   Of the facts that are only listed there can be millions, such as ends. Of those a node notes how many each sibling has sent.
   gossip/AGENCY.md 4 */
#ifndef NODE_DECISIONS_H
#define NODE_DECISIONS_H

#include "node/engine/base/memory/memory.h"
#include "node/engine/base/ownlog/statement.h"
#include "node/engine/sharing/siblings/shared_access.h"
#include "node/engine/sharing/siblings/theft_rules.h"

struct arrived;

/* Call for each fact or setting that changes. A null `node_id`: it is not known. */
enum err decision_fact_came(struct engine *engine, struct store_batch *batch, const struct memory_fact *fact,
                            const uint8_t *node_id);
enum err decision_setting_came(struct engine *engine, struct store_batch *batch, struct bytes before,
                               const struct access_line *line, const uint8_t *node_id);

/* Counts a sibling's other work. The counts are stored once a round, by decisions_work. */
struct sibling_counts {
    uint64_t unstored[WORK_END][AGENCY_NODES_MAX]; /* by the node's index in the agency's chain */
    bool due;
};
MODULE_STATE(sibling_counts);
void decision_work_came(struct engine *engine, enum sibling_work kind, size_t node_index);
/* dialogue_hear for an alert's receipt, which may come over a link and is then not stored. */
statement_handler decisions_receipt_hear;
void decisions_arrived(struct engine *engine, struct store_batch *batch, const struct arrived *object);
void decisions_work(struct engine *engine);

/* Suspends what came from this node. After an error some of it may be left. */
enum err decisions_suspend(struct engine *engine, const uint8_t stolen_id[static NODE_ID_BYTES]);

struct decisions {
    struct theft_rule rule;
    bool suspended; /* otherwise they are in force */
    uint64_t count;
    struct bytes name; /* of a single one; empty: they are only counted */
};
typedef void decisions_visit(void *context, const struct decisions *some);
/* Visits what a person should look at after a theft: what came from this node, or with null what has no origin. */
enum err decisions_each(struct engine *engine, const uint8_t *node_id, decisions_visit *visit, void *context);

#endif
