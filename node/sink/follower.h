/* follower: the sink's loop. It decides when the cluster is read, when a pass begins and at which node (replica.h), and backs off
   from a side that fails. */
#ifndef NODE_SINK_FOLLOWER_H
#define NODE_SINK_FOLLOWER_H

#include "node/sink/feed_session.h"
#include "node/sink/replica.h"

#include <signal.h>
#include <stdatomic.h>

/* What another thread may read. */
struct sink_gauges {
    _Atomic uint64_t behind_ms; /* monotonic time at which the cluster was last known to equal the node; 0: it does now */
    _Atomic uint64_t node_up, cluster_up;
    _Atomic uint64_t objects, withheld, rejected, removals_waiting;
    _Atomic uint64_t writes, removals, passes, node_failures, cluster_failures;
};

/* When a side that failed is tried again. */
struct retry {
    uint64_t due_ms, pause_ms;
};

struct follower {
    const struct sink_settings *settings;
    const uint8_t *keys; /* of the client */
    void *zmq;
    const volatile sig_atomic_t *stopped;
    struct cluster cluster;
    struct replica replica;
    struct sink_gauges gauges;

    struct feed_session pass, tail; /* a pass that has reached the end of the feed becomes the tail */
    bool current;                   /* the tail has no more to say */
    bool terms_known;
    uint64_t terms;     /* of the newest session's first page */
    bool doubt;         /* another pass is needed */
    uint64_t review_ms; /* wall time from which one is needed; 0: none */
    size_t node;        /* at which the next pass begins */
    size_t swept_node;  /* at which the last sweep was made; SIZE_MAX: none */
    unsigned agreeing;  /* a bit for each node that lacks most of the cluster's objects */
    uint64_t began_ms, compare_ms, gathered_ms;
    struct retry node_retry, cluster_retry;
};

/* False: follower->cluster.why. Release it with follower_free in both cases. */
bool follower_init(struct follower *follower, const struct sink_settings *settings, const struct cluster_kind *kind,
                   const uint8_t keys[static 2 * CURVE_KEY_BYTES], const volatile sig_atomic_t *stopped) MUST_USE;
void follower_free(struct follower *follower);

/* Runs until it is stopped. */
void follower_run(struct follower *follower);
/* Reads the cluster and takes one pass. False: it was stopped, or the cluster or all nodes failed, which the log says. */
bool follower_once(struct follower *follower) MUST_USE;

#endif
