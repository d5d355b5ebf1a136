/* replica: turns a node's messages into the changes that make a cluster equal to what the node shows.

   The cluster is the sink's only state. The replica reads it, and then takes a *pass*: all objects from the start of the feed. It
   writes those that differ, and at the end of the pass removes those that the node did not name. So a start, a restore, another
   node, other permissions and changed verdicts are all mended in one way, and none of them empties the cluster. */
#ifndef NODE_SINK_REPLICA_H
#define NODE_SINK_REPLICA_H

#include "node/sink/cluster.h"

struct replica_counts {
    /* how many objects are now in the cluster, kept out as personal data, and rejected by the cluster */
    uint64_t stored, withheld, rejected;
    uint64_t writes, removals; /* since the start */
};

enum replica_difference { REPLICA_MISSING, REPLICA_DIFFERENT, REPLICA_EXTRA, REPLICA_DIFFERENCE_COUNT };

struct replica {
    struct cluster *cluster;
    bool personal; /* personal data may be written */
    /* If it is set, nothing is written, and this is told of each change instead. `id` is empty if it is not known. */
    void (*differs)(void *context, enum replica_difference difference, const uint8_t *key, struct bytes id);
    void *context;

    struct holdings holdings;
    struct replica_counts counts;
    uint32_t pass;      /* the number of the latest pass over the node's whole feed */
    uint64_t expiry_ms; /* the earliest time at which an indicator in the cluster expires; 0: none does */
    uint32_t batch;     /* the number of the batch of changes that is being gathered */
    struct cluster_change changes[CLUSTER_CHANGES_MAX];
    size_t change_count, removal_count; /* the removals stand first, so that no refused write holds them up */
    struct buf documents, document;
    struct jsontree tree;
};

/* If a function below returns false, cluster->why has the reason, and only replica_forget makes the replica usable again. */

bool replica_init(struct replica *replica, struct cluster *cluster, bool personal) MUST_USE;
void replica_free(struct replica *replica);

/* Forgets all that it knew. Follow it by a listing of the cluster, each document of which is given to replica_found. */
void replica_forget(struct replica *replica);
bool replica_found(struct replica *replica, const struct cluster_found *found, uint64_t *surplus) MUST_USE;

void replica_pass_begin(struct replica *replica);
/* Applies an object that the node sent. `earlier`: it came over the older session, which stays open during a new pass over the feed
   so that recalls need not wait; it then counts only if the pass has not reached that object yet. */
bool replica_put(struct replica *replica, const struct mirror_put *put, bool earlier, uint64_t now_ms) MUST_USE;
/* Applies the node's message that an object, or one of its versions, is gone. Sets *doubt if only a new pass over the whole feed
   can show which version counts now. */
bool replica_drop(struct replica *replica, const struct mirror_drop *drop, bool earlier, bool *doubt) MUST_USE;
/* Returns the number of documents in the cluster that the node did not send in the latest pass over its feed. */
uint64_t replica_unnamed(const struct replica *replica);
/* Removes from the cluster the documents that no node has sent since the pass with this number began. */
bool replica_sweep(struct replica *replica, uint32_t since_pass) MUST_USE;

/* Removes the indicators whose validity has ended. */
bool replica_expire(struct replica *replica, uint64_t now_ms) MUST_USE;
/* Writes the changes that were gathered. */
bool replica_flush(struct replica *replica) MUST_USE;

#endif
