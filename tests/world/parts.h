/* parts: internal declarations that the files of tests/world share: nodes, links, and messages in transit. */
#ifndef TESTS_WORLD_PARTS_H
#define TESTS_WORLD_PARTS_H

#include "crypto/agency.h"
#include "crypto/random.h"
#include "node/base/clock.h"
#include "node/control/frame.h"
#include "node/config/config.h"
#include "tests/sim/carriers/tube.h"
#include "tests/world/world.h"

#define WORLD_LINKS_MAX  576 /* all nodes may dial each other at the same moment */
#define WORLD_DIR_BYTES  100
#define EXACT_ROUNDS_MAX 5000 /* at one instant, in an exact world, whose nodes have few objects */

struct engine;
struct keyd;

/* A node's end of a pipe. */
struct world_pipe {
    struct world_pipe *next;
    uint32_t number;
    size_t other;
    struct tube tube;
};

struct world_node {
    struct clock clock; /* must be first: the engine's clock pointer is also a pointer to this node */
    struct world *world;
    char name[2];     /* the agency's name as a C string: "a", "b" ... */
    int64_t ahead_ms; /* how far this node's wall clock is ahead of the true time */
    char dir[WORLD_DIR_BYTES];
    char endpoint[CONFIG_TEXT_MAX];
    struct engine *engine; /* null: the node is not running */
    struct keyd *keyd;
    /* The test's ends of the channels from the engine and the key service to their parent and to the network process. */
    struct channel engine_parent, key_parent, engine_net, key_net;
    uint8_t curve_public[CURVE_KEY_BYTES];
    struct world_pipe *pipes;
    struct buf allowed;          /* CURVE keys that may connect */
    uint64_t writes, crash_at;   /* number of commits so far, and of the commit at which the node crashes (0: never) */
    uint64_t thread_ns, work_ns; /* the node's simulated processor time, and how much it grows each time it is read */
    bool crashed, stops;
    enum world_level level;
    bool may_refuse; /* an engine that fails to start, or halts, does not fail the test: `refusal` says why */
    char refusal[256];
    int log_fd;            /* where the engine's log goes */
    bool awake;            /* the node has received something since the last round of its loop */
    uint64_t slow_ms;      /* added to the latency of messages to and from this node */
    char synced_log[32];   /* the store's write-ahead log at its last sync, */
    uint64_t synced_bytes; /* and its length then */
};

/* A simulated connection between two nodes. `number` is its id at each end, odd at the end that dialled. An end that is not up has
   been notified that the link closed. */
struct world_link {
    size_t node[2];
    uint32_t number[2];
    bool up[2];
    uint64_t due_ms[2]; /* of the last message to each end: a link keeps its order */
};

struct world_message {
    struct world_message *next;
    struct world_link *link;
    int to; /* which end of the link receives the message: 0 or 1 */
    uint64_t due_ms;
    struct buf body;
};

struct world {
    char dir[WORLD_DIR_BYTES];
    struct world_node nodes[WORLD_NODES_MAX];
    size_t node_count;
    uint64_t now_ms; /* the virtual monotonic clock */
    struct random random;
    struct world_link links[WORLD_LINKS_MAX];
    size_t link_count;
    uint32_t link_next;
    struct world_message *messages;                                                      /* messages in transit, sorted by due_ms */
    bool cut[WORLD_NODES_MAX][WORLD_NODES_MAX], piped[WORLD_NODES_MAX][WORLD_NODES_MAX]; /* piped: in spite of the cut */
    struct world_node *running; /* the node whose engine is executing; null: none */
    struct buf said, blamed;
    int streams[3];    /* the test's own standard streams, saved while a command's are captured */
    int err_fd;        /* standard error while no node is executing */
    uint64_t start_ms; /* the wall clock's time when now_ms was 0 */
    char file[2 * WORLD_DIR_BYTES];
    uint32_t user; /* the logged-in user on all machines; 0: the user running the test */
    /* In an exact world the stores' threads work at fixed moments, so that a run can be repeated, and a crash loses what was not
       synced. */
    bool exact;
    bool hands_over;     /* an orderly stop leaves a handover, as that of a node with a large store does */
    uint64_t digest;     /* of the time, sender and size of all messages so far */
    struct buf *wire;    /* if set, gets every message between nodes */
    size_t sibling;      /* the node that takes turns with A; 0: none does */
    unsigned turn;       /* an odd one is the sibling's */
    uint64_t give_up_ms; /* monotonic time at which a waiting command is interrupted; 0: never */
};

/* The simulation that is running. The product's clocks, random numbers and waits are redirected to it (harness/wraps.c). */
extern struct world *world_here;

/* Lets every node do the work that is due now. False: there was none. */
bool world_round(struct world *world);
/* Advances time to the next due event, at most to `end_ms` (monotonic). */
void world_pass(struct world *world, uint64_t end_ms);

/* world_new creates an empty world. The next function adds a node from a folder in which `comity init` has run. */
struct world *world_new(uint64_t seed, uint64_t start_ms);
size_t world_add(struct world *world, const char *dir);

/* Runs a `comity` command in this process, and returns its exit code (ask.c). */
int world_command(struct world *world, int argc, char **argv, struct bytes input);
void world_streams_back(struct world *world);

/* Runs one round of the node's event loop; false: it had nothing to do (node.c). */
bool node_round(struct world_node *node);
uint64_t node_due_ms(const struct world_node *node); /* monotonic time of the node's next timer; UINT64_MAX: none */
void node_end(struct world_node *node);
void world_fail_restless(const struct world *world); /* fails the test, and names what is due again and again */

/* --- net.c: the simulated network process --- */
bool net_frames(struct world_node *node);                          /* handles the engine's requests to the network process */
bool net_deliver(struct world *world);                             /* delivers the messages that are due */
void net_node_ended(struct world *world, size_t node);             /* closes all links of a node that has stopped */
void net_links_end(struct world *world, size_t one, size_t other); /* closes the links between the two nodes */
bool net_linked(const struct world *world, size_t one, size_t other);
void net_free(struct world *world);

/* --- pipes.c: its ends of pipes --- */
void net_tell_engine(struct world_node *node, enum frame_type type, uint32_t link, struct bytes body);
bool pipes_frame(struct world_node *node, const struct frame *frame); /* false: it is not about a pipe */
void pipes_end(struct world_node *node, size_t other);                /* with that node; SIZE_MAX: all */

/* --- stores.c: what a power cut leaves of a store --- */
void stores_synced(struct world_node *node);
void stores_lose_unsynced(struct world_node *node);

#endif
