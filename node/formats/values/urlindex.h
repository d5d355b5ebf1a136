/* urlindex: finds held URLs by a beginning of theirs, for logs that show no more than that. For each beginning it keeps the few
   URLs that came last. Only one thread may add, and only while no thread looks. Pure. */
#ifndef NODE_URLINDEX_H
#define NODE_URLINDEX_H

#include "crypto/bytes.h"

#define URLINDEX_FOUND_MAX 3

/* Zero-initialise it. */
struct urlindex {
    struct buf texts;
    struct urlindex_place {
        uint64_t hash;     /* hash of a URL prefix; 0: free */
        uint32_t at, size; /* the URL's position in `texts` */
    } * places;
    size_t capacity, count;
};

void urlindex_free(struct urlindex *index);

/* `hash`: the hash of a prefix of `url`, not 0. False if out of memory. */
bool urlindex_add(struct urlindex *index, uint64_t hash, struct bytes url) MUST_USE;

/* Finds the URLs with this prefix hash and returns their number. The views are valid until the next addition. */
size_t urlindex_find(const struct urlindex *index, uint64_t hash, struct bytes out[static URLINDEX_FOUND_MAX]);

#endif
