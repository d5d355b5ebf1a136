/* shared_neverblock: an entry in never-block.txt of one node protects at all nodes of the agency, and any of them can remove it.

   Each entry is a shared setting (shared_access.h). Its key is the entry, and its text a state and the note. DIR/never-block.shared
   has those that are not among this node's own, as last loaded. What is in neither any more was removed here. A line "block anyway"
   is not shared. */
#ifndef NODE_SHARED_NEVERBLOCK_H
#define NODE_SHARED_NEVERBLOCK_H

#include "crypto/err.h"
#include "node/engine/base/runtime/state.h"

#include <stdint.h>

#define SHARED_NEVERBLOCK_MAX 10000 /* entries; further ones protect only at their own node */

enum { SHARED_NEVERBLOCK_SUSPENDED = '0', SHARED_NEVERBLOCK_IN_FORCE = '1' };

struct shared_neverblock {
    uint64_t stamp, writes; /* of the lists' files, and of the shared settings, at the last look */
    uint64_t next_ms;       /* monotonic */
};
MODULE_STATE(shared_neverblock);

void shared_neverblock_work(struct engine *engine);

struct person_query;
/* neverblock_person.c: the finder (ledger/person_data.h). An erasure takes a note, and leaves the entry, which protects. */
enum err shared_neverblock_person(struct person_query *query);

#endif
