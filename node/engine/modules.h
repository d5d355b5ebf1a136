/* modules: the engine's modules by level, and the messages between nodes that they handle. */
#ifndef NODE_MODULES_H
#define NODE_MODULES_H

#include "node/engine/base/runtime/module.h"

/* The levels, each in the file of its name. modules.c gives their order. */
extern const struct module modules_memory[], modules_ends[], modules_log[], modules_sharing[], modules_blocking[], modules_cases[],
    modules_service[], modules_community[], modules_late[];

const struct modules *engine_modules(void);         /* the core's and the applications' */
extern const struct message_type engine_messages[]; /* messages.c */

enum err learners_load(struct engine *engine);       /* learners.c */
enum err person_answers_load(struct engine *engine); /* person_answers.c */

#endif
