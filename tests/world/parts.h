/* parts: what the files of tests/world share: nodes, links, and messages on their way. */
#ifndef TESTS_WORLD_PARTS_H
#define TESTS_WORLD_PARTS_H

#include "crypto/agency.h"
#include "crypto/random.h"
#include "node/base/clock.h"
#include "node/control/frame.h"
#include "node/config/config.h"
#include "tests/world/world.h"

#define WORLD_LINKS_MAX 256
#define WORLD_DIR_BYTES 100

struct engine;
struct keyd;

struct world_node {
    struct clock clock; /* first: the engine's clock is this node */
    struct world *world;
    char name[2];     /* "a", "b" ... in C */
    int64_t ahead_ms; /* its wall clock is wrong by so much */
    char dir[WORLD_DIR_BYTES];
    char endpoint[CONFIG_TEXT_MAX];
    struct engine *engine; /* null: it does not run */
    struct keyd *keyd;
    /* Our ends of their channels: to the parent, and to the network process. */
    struct channel engine_parent, key_parent, engine_net, key_net;
    uint8_t curve_public[CURVE_KEY_BYTES];
    struct buf allowed;        /* CURVE keys that may connect */
    uint64_t writes, crash_at; /* commits written; the first one that is not: 0: none */
    bool crashed, stops;
    int log_fd; /* where the engine's log goes */
    bool awake; /* something reached it since its last round */
};

/* `number`: what the two ends call it: odd where it was dialled. An end that is not up has heard of its end. */
struct world_link {
    size_t node[2];
    uint32_t number[2];
    bool up[2];
};

struct world_message {
    struct world_message *next;
    struct world_link *link;
    int to; /* the end */
    uint64_t due_ms;
    struct buf body;
};

struct world {
    char dir[WORLD_DIR_BYTES];
    struct world_node nodes[WORLD_NODES_MAX];
    size_t node_count;
    uint64_t now_ms; /* monotonic */
    struct random random;
    struct world_link links[WORLD_LINKS_MAX];
    size_t link_count;
    uint32_t link_next;
    struct world_message *messages; /* by due_ms */
    bool cut[WORLD_NODES_MAX][WORLD_NODES_MAX];
    struct world_node *running; /* whose engine is at work; null: none */
    struct buf said, blamed;
    int streams[3];    /* the test's own standard streams, while a command's are caught */
    int err_fd;        /* where standard error goes when no node is at work */
    uint64_t start_ms; /* wall clock */
    char file[2 * WORLD_DIR_BYTES];
    uint32_t user; /* who logged in at all machines; 0: the user of the test */
};

/* The one that is open: clocks, random numbers and waits of the product lead to it (wraps.c). */
extern struct world *world_here;

/* Everybody does what there is to do now. False: there was nothing. */
bool world_round(struct world *world);
/* Time passes until something is due, at most up to `end_ms` (monotonic). */
void world_pass(struct world *world, uint64_t end_ms);

/* Without nodes; and one more, in a folder where `comity init` was. */
struct world *world_new(uint64_t seed, uint64_t start_ms);
size_t world_add(struct world *world, const char *dir);

/* ask.c */
int world_command(struct world *world, int argc, char **argv, struct bytes input);
void world_streams_back(struct world *world);

/* node.c */
bool node_round(struct world_node *node);
uint64_t node_due_ms(const struct world_node *node); /* monotonic; UINT64_MAX: never */
void node_end(struct world_node *node);

/* net.c: the part of the network process */
bool net_frames(struct world_node *node);                          /* what the engine asks of it */
bool net_deliver(struct world *world);                             /* messages whose time has come */
void net_node_ended(struct world *world, size_t node);             /* partners see its links end */
void net_links_end(struct world *world, size_t one, size_t other); /* those between the two */
void net_free(struct world *world);

#endif
