/* announced: the protocol features that each partner's node last announced (gossip/records/features.h). They are stored under
   "announced/" and survive restarts. So an object in a newer format is never sent to a node that cannot open it, whether or not
   that node is linked. PROTOCOL.md 6.8 */
#ifndef NODE_ANNOUNCED_H
#define NODE_ANNOUNCED_H

#include "crypto/agency.h"
#include "gossip/records/item.h"
#include "gossip/policy/policy.h"
#include "node/engine/runtime/state.h"

struct engine;

struct announced_node {
    uint8_t node_id[NODE_ID_BYTES];
    uint32_t features;
};
/* The protocol features that each partner's node last advertised. Zero-initialise. */
struct announced {
    struct announced_node *nodes;
    size_t count, capacity;
    uint64_t changes; /* counts the nodes whose features have become known, or others */
};
MODULE_STATE(announced);

void announced_free(struct engine *engine);
enum err announced_load(struct engine *engine) MUST_USE;
/* Records the features of a node when a link to it has opened. */
void announced_heard(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES]);
/* Gets the protocol features that a node last advertised. False: there has never been a link to that node. */
bool announced_find(const struct announced *announced, const uint8_t node_id[static NODE_ID_BYTES], uint32_t *features);
/* Do all unrevoked nodes of this agency support the protocol features in `needed`? A node that never advertised any is assumed to
   run the first release. */
bool announced_agency(const struct engine *engine, const struct agency *agency, uint32_t needed);
/* Can all unrevoked nodes of these agencies (concatenated ids) open the item? If not, *out is a refusal that names the first agency
   that cannot. A node that never announced features is assumed to run the first release. */
bool readers_support_item(struct engine *engine, struct bytes agencies, const struct item *item, struct verdict *out);

#endif
