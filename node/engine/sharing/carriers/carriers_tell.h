/* carriers_tell: what the operator is told of carriers: in `comity peers`, in `comity why`, and in one matter after the upgrade. */
#ifndef NODE_CARRIERS_TELL_H
#define NODE_CARRIERS_TELL_H

#include "crypto/agency.h"

struct engine;
struct matter_visitor;

#define CARRIERS_TEXT_BYTES 512

/* The name of the carrier through which the node is reached, now or when something is to pass. "": it needs none, or has none. */
const char *carriers_through(const struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES]);
/* Adds the keys of `comity peers --carriers` to an open map. */
void carriers_put(struct engine *engine, struct buf *out);
/* Says who besides its readers holds or passes an own block on its way to this agency. False: this node has no carriers. */
bool carriers_of_block(struct engine *engine, uint64_t seq, const uint8_t agency_id[static AGENCY_ID_BYTES],
                       char out[static CARRIERS_TEXT_BYTES]);
void carriers_matters(struct engine *engine, const struct matter_visitor *visitor);

#endif
