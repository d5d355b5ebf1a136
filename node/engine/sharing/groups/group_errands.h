/* group_errands: the removal of an ended group's objects; one group at a time. */
#ifndef NODE_GROUP_ERRANDS_H
#define NODE_GROUP_ERRANDS_H

#include "node/engine/holdings/recall/recalls.h"
#include "node/engine/base/runtime/state.h"

struct group_errands {
    struct group_known *purging; /* the group whose objects are being recalled; null: none */
    /* store position at which the search for the group's objects to recall ends: the store's next cursor when the search began */
    uint64_t purge_until;
    struct recall_task purge; /* the running task that recalls the objects that this node published in the group `purging` */
};
MODULE_STATE(group_errands);

void group_errands_free(struct engine *engine);

#endif
