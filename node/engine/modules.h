/* modules: the list of the engine's modules and of the messages between nodes that they handle. */
#ifndef NODE_MODULES_H
#define NODE_MODULES_H

#include "node/engine/runtime/module.h"

extern const struct modules engine_modules;
extern const struct message_type engine_messages[]; /* messages.c */

enum err learners_load(struct engine *engine) MUST_USE; /* learners.c */

#endif
