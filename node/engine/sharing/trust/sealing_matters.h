/* sealing_matters: open matters for nodes whose missing ML-KEM or pre-shared keys weaken the encryption for all readers of an
   epoch. */
#ifndef NODE_SEALING_MATTERS_H
#define NODE_SEALING_MATTERS_H

#include "node/control/matter.h"

struct engine;

void sealing_matters(struct engine *engine, const struct matter_visitor *visitor);

#endif
