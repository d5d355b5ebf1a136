/* fact_pack: many facts of one kind as the value of a single fact. The facts of one recall differ in few bytes, so each *member* is
   written as its difference from the one before. Their hints make the pack's hint in the same way. gossip/AGENCY.md 6. Pure. */
#ifndef NODE_FACT_PACK_H
#define NODE_FACT_PACK_H

#include "node/engine/base/memory/memory.h"

/* Zero-initialise. */
struct fact_pack {
    struct buf value, hint;
    struct fact_member {
        struct buf key, value, hint;
    } last;
};
void fact_pack_free(struct fact_pack *pack);

/* Only the facts of which a recall makes one for each object are members, and only if they last for ever. */
bool fact_pack_takes(const struct memory_fact *fact);
/* ERR_FULL: it does not fit, or is of another kind than the others; the pack is unchanged. ERR_MEMORY. */
enum err fact_pack_add(struct fact_pack *pack, const struct memory_fact *member);

/* Visits the members in their order. A sibling wrote the pack: the walk ends in front of the first one that is malformed. If the
   hint is, the members from there on have none. Returns the visitor's error, or ERR_MEMORY. */
typedef enum err fact_pack_visit(void *context, const struct memory_fact *member);
enum err fact_pack_each(const struct memory_fact *pack, fact_pack_visit *visit, void *context);

#endif
