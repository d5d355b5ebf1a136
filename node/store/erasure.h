/* erasure: ranges in the store's column families whose old bytes must be removed from every file: the ranges that a batch deleted,
   and those that a round cleans. */
#ifndef NODE_ERASURE_H
#define NODE_ERASURE_H

#include "node/store/rocks.h"

#define ERASURE_KEY_BYTES_MAX 64
#define ERASURE_PLACES_MAX    64

/* The keys taken out of one family, as the range that holds them all. In the families that grow with the store, a key has a place:
   the number (a hash, cursor or span) with which it begins. While there are few places, the files between them are left alone. */
struct erasure_range {
    bool used;
    uint8_t low[ERASURE_KEY_BYTES_MAX], high[ERASURE_KEY_BYTES_MAX];
    size_t low_bytes, high_bytes;
    bool whole; /* `places` does not have all: the whole range is rewritten */
    size_t place_count;
    uint64_t places[ERASURE_PLACES_MAX]; /* rising, without doubles */
};
/* Zero-initialise. Holds no memory. */
struct erasure {
    struct erasure_range ranges[ROCKS_FAMILY_COUNT];
};

/* False: the key is too long. */
bool erasure_add(struct erasure *erasure, enum rocks_family family, struct bytes key);
void erasure_join(struct erasure *into, const struct erasure *from);
bool erasure_empty(const struct erasure *erasure);

/* Disk space kept free while files are rewritten: room for the store's buffers and log meanwhile, and for the ends of files that
   overlap a range. */
#define ERASURE_SPARE_BYTES (128ull * 1024 * 1024)

/* Rewrites what overlaps the ranges, on the calling thread: flushes every family, so that the write-ahead log is cut, and compacts the
   ranges down to the last level. Old files go when nobody reads them any more. `free_bytes`: of the disk. OK with *whole false: there is, or
   was, no room for it, or a file is damaged. Old bytes may still stand in files, and the same ranges have to be run again. */
enum err erasure_run(struct rocks *rocks, const struct erasure *erasure, uint64_t free_bytes, bool *whole,
                     char why[static ROCKS_WHY_BYTES]) MUST_USE;

#endif
