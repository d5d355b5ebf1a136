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
    _Atomic uint64_t objects, withheld, rejected, foreign, removals_waiting;
    _Atomic uint64_t writes, removals, passes, node_failures, cluster_failures;
};

/* When a side that failed is tried again. */
struct retry {
    uint64_t due_ms, pause_ms;
};

struct follower {
    const struct sink_settings *settings;
    const uint8_t *keys; /* the sink's CURVE key pair as a client of the live feed */
    void *zmq;
    const volatile sig_atomic_t *stopped;
    struct cluster cluster;
    struct replica replica;
    struct sink_gauges gauges;

    /* two sessions with a node: `pass` reads the feed from its start, and on reaching the end becomes `tail`, which follows new
       changes */
    struct feed_session pass, tail;
    bool current; /* the session that follows the live feed has received everything that the node has */
    bool terms_known;
    /* mirror_page.terms from the first page of the newest session; when the node's number changes, earlier objects may be judged
       differently */
    uint64_t terms;
    bool doubt;         /* another pass over the whole feed is needed to be sure that the cluster is right */
    uint64_t review_ms; /* the wall-clock time from which another pass over the whole feed is needed; 0: none */
    size_t node;        /* the index of the node from which the next pass over the whole feed will read */
    /* the node after whose feed the sink last removed the documents that the feed did not name; SIZE_MAX: none */
    size_t swept_node;
    /* for each node, the number of its last complete pass since the cluster was read; 0: none */
    uint32_t passed[SINK_NODES_MAX];
    uint64_t put_off;    /* the number of passes after which another node had to be asked */
    unsigned partial;    /* a bit for each node that has said that it lacks older objects of its agency */
    bool strayed;        /* the cluster has taken or lost writes that this sink does not know of, so it must be read again */
    uint64_t count_ms;   /* the monotonic time at which the cluster's writes are next counted */
    uint64_t reading_ms; /* how long the last reading of the whole cluster took */
    uint64_t began_ms, compare_ms, gathered_ms;
    struct retry node_retry, cluster_retry;
};

/* Prepares the sink's loop. On failure it returns false, with the reason in follower->cluster.why. Call follower_free in both
   cases. */
bool follower_init(struct follower *follower, const struct sink_settings *settings, const struct cluster_kind *kind,
                   const uint8_t keys[static 2 * CURVE_KEY_BYTES], const volatile sig_atomic_t *stopped) MUST_USE;
void follower_free(struct follower *follower);

/* Runs until it is stopped. */
void follower_run(struct follower *follower);
/* Lists the cluster's documents and makes one pass over the whole feed. False: the sink was stopped, the cluster or all nodes
   failed, the cluster is full, or no node has all objects, which the log says. An unsettled cluster is asked again for
   a while. */
bool follower_once(struct follower *follower) MUST_USE;

#endif
