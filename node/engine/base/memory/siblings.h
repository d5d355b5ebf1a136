/* siblings: the other nodes of this agency, and messages that go to one of them over the link and never through a log. */
#ifndef NODE_SIBLINGS_H
#define NODE_SIBLINGS_H

#include "crypto/agency.h"
#include "node/engine/base/ownlog/statement.h"

/* The id of the agency's node with this index, which is below AGENCY_NODES_MAX. Null: there is none, it is revoked, or it is this
   node. The pointer is valid until the gossip core's next event. */
const uint8_t *sibling_at(const struct engine *engine, size_t index);
/* SIZE_MAX: the node is no unrevoked sibling. */
size_t sibling_index(const struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES]);
/* The index of a message's sender. SIZE_MAX: it is no sibling, or the message came in a log. */
size_t sibling_of_message(const struct engine *engine, const struct statement_seen *seen);
/* Is there a link that carries messages? That to a basic node does not (ownlog/node_levels.h). */
bool sibling_linked(const struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES]);
/* One matter for each sibling of an earlier release. */
void siblings_matters(struct engine *engine, const struct matter_visitor *visitor);
/* Asks for a link, at most once a minute: *dial_ms is the monotonic time of the next attempt. For a module's `work`. */
void sibling_dial(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t *dial_ms);
/* Queues a message, of which the caller has set type, schema and record, for one sibling. It needs the keys that the policy file
   requires for the agency's own nodes, or for any label. */
bool sibling_say(struct engine *engine, struct store_batch *batch, const uint8_t node_id[static NODE_ID_BYTES],
                 struct statement statement);

#endif
