/* search_plan: a search for "%.evil.example", a network or a rare type has few results, and should neither read every object nor
   wait for the catalogue. The planner (query/plan.h) finds the objects that have such an attribute. If they are few, the search
   goes on like a look-up of values. */
#ifndef NODE_MISP_SEARCH_PLAN_H
#define NODE_MISP_SEARCH_PLAN_H

#include "node/apps/misp/engine/search_terms.h"

/* Tries once for these terms, and sets their `cursors` and `indexed` if it succeeds. ERR_MEMORY, ERR_CORRUPT, ERR_IO. */
enum err search_plan(struct engine *engine, const struct misp_catalogue *catalogue, struct search_terms *terms);

#endif
