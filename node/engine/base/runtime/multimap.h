/* multimap: maps a 64-bit hash to any number of numbers, in memory. Nothing is ever removed: the user checks each number that it
   gets, and builds the map anew when too many are stale. The hashes must be keyed if foreign data decides them. Zero-initialise.
   Thousands of numbers may share a hash, such as all records with one domain. hashtable.h would pass them all to add one more. */
#ifndef NODE_MULTIMAP_H
#define NODE_MULTIMAP_H

#include "crypto/bytes.h"

struct multimap_pair {
    uint64_t hash, number;
    uint32_t next; /* 1 + the index of the next pair in the same bucket; 0: none */
};

struct multimap {
    struct multimap_pair *pairs;
    uint32_t *buckets; /* `capacity` of them, each 1 + the index of its newest pair */
    size_t count, capacity;
};

void multimap_free(struct multimap *map);
bool multimap_add(struct multimap *map, uint64_t hash, uint64_t number) MUST_USE; /* false: out of memory */
/* Gets the next number that was added under this hash, the newest first. *at is 0 at the start; adding ends a walk. */
bool multimap_next(const struct multimap *map, uint64_t hash, uint32_t *at, uint64_t *number);

#endif
