/* two_persons: which acts need a second person at this node (node/engine/second_person.h). An act needs one as soon as the
   policy file of this node, or one that another node of the agency sent, names it in `two_persons`. Deleting it from the file is
   not enough to end that: two persons must also confirm it at this node. */
#ifndef NODE_TWO_PERSONS_H
#define NODE_TWO_PERSONS_H

#include "crypto/bytes.h"
#include "node/engine/base/runtime/state.h"

struct matter_visitor;

/* Which administrative acts need a second person's confirmation; each member has one bit per act. */
struct two_persons {
    uint64_t in_force;
    /* one bit for each act that needs a second person's confirmation according to the policy file, as of the last time that the
       file was read or written */
    uint64_t in_file;
};
MODULE_STATE(two_persons);

enum err two_persons_load(struct engine *engine);
/* From now on, also requires a second person's approval for the acts that the policy text `file` lists under `two_persons`. `here`:
   that text is now this node's own policy file. */
void two_persons_adopt(struct engine *engine, struct bytes file, bool here);
/* True if some act still needs a second person's confirmation at this node, although the node's policy file no longer requires
   that. */
bool two_persons_contested(const struct engine *engine);
/* Is each word of this comma-separated list an act that needs a second person here? */
bool two_persons_in_force(const struct engine *engine, struct bytes acts);
#define TWO_PERSONS_LIST_BYTES 32
/* Writes the acts that need a second person here, as the policy file lists them: "sign, erase". */
void two_persons_list(const struct engine *engine, char out[static TWO_PERSONS_LIST_BYTES]);
/* Stops requiring a second person for `acts`, a comma-separated list. ERR_NOT_FOUND: one of them needs none. ERR_DENIED: the policy
   file still names one, or cannot be read. */
enum err two_persons_end(struct engine *engine, struct bytes acts);
void two_persons_matters(struct engine *engine, const struct matter_visitor *visitor);

#endif
