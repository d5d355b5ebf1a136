/* completing: finds out whether this node is complete (policy/completeness.h), and tells its siblings and people. */
#ifndef NODE_COMPLETING_H
#define NODE_COMPLETING_H

#include "node/engine/base/policy/completeness.h"

struct matter_visitor;

enum err completing_load(struct engine *engine);
void completing_free(struct engine *engine);
void completing_work(struct engine *engine);
void completing_matters(struct engine *engine, const struct matter_visitor *visitor);

/* Today's value of `complete_nodes`. The row has it for a command that finds the node stopped. */
uint64_t completing_nodes(const struct engine *engine);

#endif
