/* node_matters: open matters for faults that only a person can fix, at this node or on the path to its partners. */
#ifndef NODE_NODE_MATTERS_H
#define NODE_NODE_MATTERS_H

#include "node/control/matter.h"

struct engine;

/* Reports open matters about this node's certificates, clocks, and problems that do not go away with time. */
void node_matters(struct engine *engine, const struct matter_visitor *visitor);
/* Reports open matters about objects that do not reach their readers, and objects that cannot be read here. */
void delivery_matters(struct engine *engine, const struct matter_visitor *visitor);

#endif
