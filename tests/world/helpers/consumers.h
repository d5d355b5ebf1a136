/* consumers: an agency's tools that switch between its nodes. Each remembers which of the values "v0.example", "v1.example" ... it
   has received, and fails the test if one comes twice: for a feed reader without a reset, for a TAXII client from the same node
   (responses name their node). */
#ifndef TESTS_CONSUMERS_H
#define TESTS_CONSUMERS_H

#include "node/control/fetch_wire.h"
#include "tests/world/world.h"

#define CONSUMER_VALUES_MAX 4096

struct consumer {
    const char *name;
    uint8_t seen[CONSUMER_VALUES_MAX]; /* for each value: 1 + the number of the node that last delivered it; 0: not received */
    uint64_t after_us;                 /* a TAXII client's added_after */
    struct fetch_position at;          /* a feed reader's position */
    bool begun;
    size_t resets, repeats; /* number of resets; values received again from another node */
};

/* Fetches everything that is new for the consumer from this node. */
void consumer_taxii(struct world *world, size_t node, struct consumer *consumer);
void consumer_feed(struct world *world, size_t node, struct consumer *consumer);
/* Fetches through the subscription with the consumer's name, whose position the node stores. */
void consumer_subscription(struct world *world, size_t node, struct consumer *consumer);
/* Asserts that the consumer has received the first `count` values, and names the first missing one. */
void consumer_has(const struct consumer *consumer, unsigned count);

#endif
