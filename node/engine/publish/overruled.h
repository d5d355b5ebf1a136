/* overruled: the forms of own objects that a correction or a stricter label has taken the place of, as facts of the agency's
   memory. By them a node that was added later, and lacks the object, knows an old input (outdated.h). gossip/AGENCY.md 6.5 */
#ifndef NODE_OVERRULED_H
#define NODE_OVERRULED_H

#include "gossip/records/item.h"

#define FACT_OVERRULED 4 /* a keyed hash of the form: the date of what took its place, when, and the form's label */

struct engine;

/* Call for an accepted item, with the version that has counted until now. */
void overruled_note(struct engine *engine, const struct item *before, const struct item *item);

/* Has the agency overruled the input's form? `row`: the input comes from a list or table. `held`: this node has the version that
   counts. A failure counts as a failed read of the store. */
bool overruled(struct engine *engine, const struct item *input, bool row, bool held);

#endif
