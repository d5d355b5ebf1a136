/* strictest: the strictest label that one input gives to each object and each value in it, so that no other object of the input
   mentions them under a weaker one. A value's own observable object (node/formats/values/scoid.h) counts as the value. Keyed hashes
   in memory; pure. */
#ifndef NODE_STRICTEST_H
#define NODE_STRICTEST_H

#include "gossip/records/item.h"

#define STRICTEST_MAX (4u * 1024 * 1024) /* the most ids and values that are recorded; they take 64 MB */
#define STRICTEST_KEY 16

struct strictest {
    uint64_t *slots; /* open addressing: a hash with the label in its lowest 3 bits; 0: free */
    size_t count, capacity;
    uint8_t key[STRICTEST_KEY]; /* random key of the hash, so that nobody can provoke collisions */
};

void strictest_free(struct strictest *strictest); /* frees the table, but keeps the hash key for reuse */
/* Records the object's label for its id, and with `values` also for its values. ERR_LIMIT: more than STRICTEST_MAX; ERR_MEMORY. */
enum err strictest_note(struct strictest *strictest, const struct item *item, bool values) MUST_USE;

/* The label of the object, or of the value that the id stands for. TLP_NONE: the input has neither. */
enum tlp strictest_id(const struct strictest *strictest, struct bytes id);
enum tlp strictest_value(const struct strictest *strictest, struct observable observable);

/* True if a value is distinctive. Numbers and short words, such as ports and file names, are not: two objects that share one reveal
   nothing about each other. */
bool strictest_distinctive(struct observable observable);

#endif
