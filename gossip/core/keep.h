/* keep: links that stay although the mesh has enough of them. PROTOCOL.md 7.1 */
#ifndef GOSSIP_KEEP_H
#define GOSSIP_KEEP_H

#include "crypto/agency.h"

struct gossip;

/* For at least so long, the link to this node is never closed as surplus, and the node is dialled whenever there is none. Its
   back-off starts anew. */
void gossip_keep(struct gossip *gossip, const uint8_t node_id[static NODE_ID_BYTES], uint64_t span_ms);

#endif
