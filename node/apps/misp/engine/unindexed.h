/* unindexed: finds MISP attributes by a value that the store's index lacks, such as a text, a link or an AS number. The first
   search after a start makes the table, in steps, and later ones add what has arrived. It holds only hashes and cursors. */
#ifndef NODE_MISP_UNINDEXED_H
#define NODE_MISP_UNINDEXED_H

#include "node/engine/base/runtime/multimap.h"
#include "node/engine/base/runtime/state.h"

struct unindexed {
    struct multimap cursors; /* by unindexed_key; the object may be gone */
    uint64_t after;          /* the objects up to this cursor are in it */
};
MODULE_STATE(unindexed);

void unindexed_free(struct engine *engine);
/* Takes one step. *whole: all stored objects are in the table. ERR_MEMORY. */
enum err unindexed_read(struct engine *engine, bool *whole);
/* Case is ignored, and so is all but the start of a long text. */
uint64_t unindexed_key(struct bytes value);

#endif
