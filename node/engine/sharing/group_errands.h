/* group_errands: long-running work after a change of a group's members; one task of each kind at a time. */
#ifndef NODE_GROUP_ERRANDS_H
#define NODE_GROUP_ERRANDS_H

#include "node/engine/ownlog/publisher.h"
#include "node/engine/recall/recalls.h"
#include "node/engine/runtime/state.h"

struct group_errands {
    struct group_known *purging; /* the group whose objects are being recalled; null: none */
    /* store position at which the search for the group's objects to recall ends: the store's next cursor when the search began */
    uint64_t purge_until;
    struct recall_task purge;    /* the running task that recalls the objects that this node published in the group `purging` */
    struct group_known *serving; /* the group whose newcomers are receiving its history; null: none */
    struct publication history;  /* sends the earlier objects of the group `serving` to its new members */
    bool held_back;              /* later versions have kept objects out of that history */
};
MODULE_STATE(group_errands);

struct matter_visitor;
/* Reports an open matter for each new member whose copy of a group's history waits for a key. */
void group_history_matters(struct engine *engine, const struct matter_visitor *visitor);

#endif
