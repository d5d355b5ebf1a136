/* consumers: tools of an agency that go from one of its nodes to another. Each remembers which of the values "v0.example",
   "v1.example" ... it was told of, and fails the test when one comes twice: to readers of feeds without a reset, to TAXII clients
   from the same node (answers name theirs). */
#ifndef TESTS_CONSUMERS_H
#define TESTS_CONSUMERS_H

#include "node/control/fetch_wire.h"
#include "tests/world/world.h"

#define CONSUMER_VALUES_MAX 4096

struct consumer {
    const char *name;
    uint8_t seen[CONSUMER_VALUES_MAX]; /* 0, or 1 and the number of the node that told of it last */
    uint64_t after_us;                 /* a TAXII client: added_after */
    struct fetch_position at;          /* a reader of a feed */
    bool begun;
    size_t resets, repeats; /* how often it was told to begin anew; values that came again from another node */
};

/* Everything that is new for it at this node. */
void consumer_taxii(struct world *world, size_t node, struct consumer *consumer);
void consumer_feed(struct world *world, size_t node, struct consumer *consumer);
/* By a subscription of its name, whose place the node keeps. */
void consumer_subscription(struct world *world, size_t node, struct consumer *consumer);
/* Was it told of all of the first `count` values? Fails with the first one that is missing. */
void consumer_has(const struct consumer *consumer, unsigned count);

#endif
