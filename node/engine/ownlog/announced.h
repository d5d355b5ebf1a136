/* announced: what each partner's node said last that it understands (gossip/features.h), kept over starts under "announced/": so an object of a
   later form goes to nobody whose version cannot open it, linked or not. PROTOCOL.md 6.8 */
#ifndef NODE_ANNOUNCED_H
#define NODE_ANNOUNCED_H

#include "crypto/agency.h"
#include "gossip/item.h"
#include "gossip/policy.h"
#include "node/engine/runtime/state.h"

struct engine;

struct announced_node {
    uint8_t node_id[NODE_ID_BYTES];
    uint32_t features;
};
/* Zero-initialise. */
struct announced {
    struct announced_node *nodes;
    size_t count, capacity;
};
MODULE_STATE(announced);

void announced_free(struct engine *engine);
enum err announced_load(struct engine *engine) MUST_USE;
/* A link to this node has opened. */
void announced_heard(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES]);
/* False: it never had a link to this node. */
bool announced_find(const struct announced *announced, const uint8_t node_id[static NODE_ID_BYTES], uint32_t *features);
/* Did all nodes of this agency that are in force announce these features? Who never said what it understands counts as the released version. */
bool announced_agency(const struct engine *engine, const struct agency *agency, uint32_t needed);
/* Can all nodes of these agencies (ids, one after the other) that are in force open the item? Otherwise *out refuses it, and names the first
   agency that cannot. Who never said what it understands counts as the released version. */
bool announced_reads(struct engine *engine, struct bytes agencies, const struct item *item, struct verdict *out);

#endif
