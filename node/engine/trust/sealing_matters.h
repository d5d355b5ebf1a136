/* sealing_matters: names the nodes that make epochs weaker than the keys of the other readers would allow. */
#ifndef NODE_SEALING_MATTERS_H
#define NODE_SEALING_MATTERS_H

#include "node/control/matter.h"

struct engine;

void sealing_matters(struct engine *engine, const struct matter_visitor *visitor);

#endif
