/* group_errands: the longer work that a change of a group's members brings: one at a time of each kind. */
#ifndef NODE_GROUP_ERRANDS_H
#define NODE_GROUP_ERRANDS_H

#include "node/engine/ownlog/publisher.h"
#include "node/engine/recall/recalls.h"
#include "node/engine/runtime/state.h"

struct group_errands {
    struct group_known *purging; /* what went to it is being taken back; null: none */
    uint64_t purge_until;        /* what had a number when the walk began */
    struct recall_task purge;    /* own objects of it */
    struct group_known *serving; /* whose newcomers are given its history; null: none */
    struct publication history;  /* to them */
};
MODULE_STATE(group_errands);

#endif
