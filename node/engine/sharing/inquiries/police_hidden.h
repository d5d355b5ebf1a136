/* police_hidden: the policy lets police data into the console only if it declares this agency to be police. Say an operator has
   declared the partners, and forgotten `own: {police: yes}`. An urgent request then arrives, and no officer sees it.

   This file: notices that such data has come or gone, and opens a matter. The matter names neither a partner nor a subject.

   Meta "secret/police-seen": the labels of that data, as bits. */
#ifndef NODE_POLICE_HIDDEN_H
#define NODE_POLICE_HIDDEN_H

#include "node/engine/base/runtime/module.h"
#include "node/engine/base/runtime/state.h"

#define POLICE_HIDDEN_MATTER "problem-police"

struct principal;

struct police_seen {
    uint64_t labels; /* bit n: data with enum tlp n; 8 higher: such data of a group */
};
MODULE_STATE(police_seen);

enum err police_seen_load(struct engine *engine);
void police_seen_arrived(struct engine *engine, struct store_batch *batch, const struct arrived *object);
void police_hidden_matters(struct engine *engine, const struct matter_visitor *visitor);
/* Does the principal lack police data that this agency has, or is set up to exchange? */
bool police_hidden_from(struct engine *engine, const struct principal *principal);

#endif
