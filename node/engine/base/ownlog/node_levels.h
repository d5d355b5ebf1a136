/* node_levels: how much of the protocol another node speaks. A node is *basic* if it has announced less than release 0.7.0 does:
   it is the small node of PROTOCOL.md 1.1, or runs an earlier release. Any other node is *full*, also one of which nothing is
   known. An agency is basic if one of its unrevoked nodes is.

   A basic partner gets objects and endings. It would hand a comment or a finding to its tools, so the choice is made when sealing
   (level_leave_out). A basic node of this agency is like one behind a relay (sibling_linked), and a matter names it.

   A node announces its features on each link, and states them once in its log, so they are known behind a relay too. Meta key
   "announced/NODE". PROTOCOL.md 6.8 */
#ifndef NODE_NODE_LEVELS_H
#define NODE_NODE_LEVELS_H

#include "gossip/policy/policy.h"
#include "gossip/records/item.h"
#include "node/engine/base/runtime/module.h"
#include "node/engine/base/runtime/state.h"

#define LEVEL_RULE "reader.basic"

struct level_row {
    uint8_t node_id[NODE_ID_BYTES];
    uint32_t features;
    bool met; /* there has been a link to it */
};

struct node_levels {
    struct level_row *rows; /* this node has one too, once its log states its features */
    size_t count, capacity;
    bool stating; /* that entry is on its way */
};
MODULE_STATE(node_levels);

enum err node_levels_load(struct engine *engine);
void node_levels_free(struct engine *engine);
/* Call when a link to the node has opened, and for each stored entry of type ENTRY_LEVEL. */
void node_levels_linked(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES]);
void node_levels_entry(struct engine *engine, struct store_batch *batch, const struct entry *entry);
/* States this node's features in its log, unless they stand there. False: call again soon. */
bool node_levels_state(struct engine *engine);

bool node_level_known(const struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES]); /* by a link or by its log */
bool node_was_met(const struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES]);
bool node_is_basic(const struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES]);
/* Has the node announced level 1 or later? A node of which nothing is known has level 0, and gets nothing that level 1 adds. */
bool node_has_level(const struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES]);
/* Have all unrevoked nodes of this pinned agency done so? */
bool agency_has_level(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]);
/* False for an agency that is not pinned. */
bool agency_is_basic(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]);

/* May basic nodes get this object or statement? */
enum level_reach level_reach_of(const struct engine *engine, const struct item *item);
/* Is the agency a basic partner, for which the item is not? Then *out is the refusal. */
bool level_leave_out(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES], const struct item *item,
                     struct verdict *out);
/* May this statement go to the node over their link (say.h)? Otherwise it goes through the log, if at all. */
bool level_says(const struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], const struct item *item);

#endif
