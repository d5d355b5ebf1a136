/* urlindex: finds stored URLs by a prefix, for logs that show only that much of a URL. For each prefix it keeps the few URLs that
   were added last. Only one thread may add, and only while no thread reads. Pure. */
#ifndef NODE_URLINDEX_H
#define NODE_URLINDEX_H

#include "crypto/bytes.h"
#include "node/base/hashtable.h"

#define URLINDEX_FOUND_MAX 3

/* A hash table from URL prefixes to URLs. Zero-initialise it. */
struct urlindex {
    struct buf texts;
    struct hashtable places;
};

void urlindex_free(struct urlindex *index);

/* Adds a URL under `hash`, the hash of one of its prefixes, which must not be 0. False if out of memory. */
bool urlindex_add(struct urlindex *index, uint64_t hash, struct bytes url) MUST_USE;

/* Finds the URLs with this prefix hash and returns their number. The views are valid until the next addition. */
size_t urlindex_find(const struct urlindex *index, uint64_t hash, struct bytes out[static URLINDEX_FOUND_MAX]);

#endif
