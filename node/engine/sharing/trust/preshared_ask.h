/* preshared_ask: operators' requests that list and set pre-shared keys (node/engine/base/ownlog/preshared.h), and open matters
   about these keys. */
#ifndef NODE_PRESHARED_ASK_H
#define NODE_PRESHARED_ASK_H

#include "node/control/matter.h"
#include "node/engine/base/runtime/answer.h"

struct client;
struct engine;
struct frame;

void preshared_matters(struct engine *engine, const struct matter_visitor *visitor);

#endif
