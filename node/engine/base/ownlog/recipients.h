/* recipients: resolves names and recipient expressions to agencies, and agencies to the nodes to encrypt for. PROTOCOL.md 5.1,
   5.7 */
#ifndef NODE_RECIPIENTS_H
#define NODE_RECIPIENTS_H

#include "node/refusals/refusal.h"
#include "node/engine/base/policy/groups.h"
#include "node/engine/base/ownlog/statement.h"

struct publication;

/* Finds an agency's id from its local name, or from the 64 hex digits of the id, pinned or not. */
bool recipients_id(const struct engine *engine, struct bytes name, uint8_t agency_id[static AGENCY_ID_BYTES]);

/* Returns the reason why nothing can be sealed to the agency now. Null if sealing is possible, and for this node's agency. */
const char *recipients_unreachable(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]);
/* Would this node of a pinned agency be among the readers of what is sealed to the agency now? */
bool recipients_reach_node(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES],
                           const uint8_t node_id[static NODE_ID_BYTES]);

/* Makes a pinned agency (index as in gossip_agency) a recipient: its nodes are added to those that the publication is encrypted
   for. An agency is *away* if nothing can be sealed to it now: it has no usable encryption key, its certificates expired, or it is
   frozen. The objects are then sent to it later (node/engine/base/owed/owed.h). `rows` receives the agency's row of
   ANSWER_AUDIENCE, and may be null. ERR_LIMIT, ERR_MEMORY. */
enum err recipients_add(struct engine *engine, struct publication *publication, size_t index, struct buf *rows);

/* Makes a guest a recipient. Nothing is sealed to it: it stands among the agencies, for the policy and the register, and its blocks
   get a fact (memory/guest_address.h). ERR_NOT_FOUND, ERR_MEMORY. */
enum err recipients_add_guest(struct engine *engine, struct publication *publication, const uint8_t id[static AGENCY_ID_BYTES],
                              struct buf *rows);

/* Completes the publication's list of recipients; call it after the last one was added. A partner that requires a pre-shared key
   shares no epoch with other partners, so it is taken out of the list here, and is sent a separate copy at once. */
void recipients_close(struct engine *engine, struct publication *publication);

/* Resolves all recipient expressions (gossip/policy/setexpr.h) together into the publication's audience, agencies and group. `rows`
   receives each agency's row of ANSWER_AUDIENCE. On an error `refusal` says what is wrong: ERR_SYNTAX,
   ERR_NOT_FOUND, ERR_DENIED, ERR_LIMIT. */
enum err recipients_resolve(struct engine *engine, struct publication *publication, const struct bytes *expressions, size_t count,
                            struct buf *rows, struct refusal *refusal);

/* Queues a statement like statement_publish, but a recipient without a usable key does not delay the others: that recipient gets a
   separate statement, which waits for its key. A partner that requires a pre-shared key also gets a separate one, if the statement
   carries an object. Agencies that are not pinned are left out. */
enum err recipients_say(struct engine *engine, struct store_batch *batch, const struct statement *statement);
/* Encodes `record` with `schema` and sends it as a statement of this type to these agencies only, under TLP:AMBER+STRICT. It is
   queued with recipients_say. */
enum err recipients_tell(struct engine *engine, struct store_batch *batch, const char *type, const struct schema *schema,
                         const void *record, const uint8_t *agencies, size_t agency_count);

#endif
