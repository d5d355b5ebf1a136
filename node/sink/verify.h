/* verify: compares a cluster with a node, and writes nothing. */
#ifndef NODE_SINK_VERIFY_H
#define NODE_SINK_VERIFY_H

#include "node/sink/follower.h"

#define VERIFY_NAMED_MAX 20

struct verification {
    uint64_t counts[REPLICA_DIFFERENCE_COUNT];
    struct verify_named {
        enum replica_difference difference;
        uint8_t key[SINK_KEY_BYTES];
        char id[ITEM_ID_BYTES_MAX + 1]; /* the id of the object that differs; empty: the node does not show that object */
    } named[VERIFY_NAMED_MAX];
    size_t named_count;
    uint64_t foreign; /* entries of the cluster that no sink wrote */
    bool partial;     /* all nodes of the settings lack older objects of its agency */
};

/* A running sink is always a moment behind, so only an object that differs in two comparisons counts. False: a side could not be
   read, which the log says. */
bool verify_run(struct follower *follower, struct verification *out) MUST_USE;
bool verify_equal(const struct verification *verification);
void verify_report(struct buf *out, const struct follower *follower, const struct verification *verification, bool json);

#endif
