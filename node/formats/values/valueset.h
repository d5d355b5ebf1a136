/* valueset: a set of value hashes, for millions of membership tests per second. The caller looks up each positive result where the
   values are stored. Only one thread may add, and only while no thread tests. Pure. */
#ifndef NODE_VALUESET_H
#define NODE_VALUESET_H

#include "gossip/records/item.h"
#include "node/formats/values/urlindex.h"

/* Beside enum observable_kind: the host of a held URL, as text; the same of URLs that name a port. */
#define VALUESET_URL_HOST OBSERVABLE_KIND_COUNT
#define VALUESET_URL_PORT (OBSERVABLE_KIND_COUNT + 1)

struct valueset {
    uint64_t seed;    /* random: nobody can write names that all stand in one place */
    uint64_t *places; /* hashes; 0: free */
    size_t mask, count;
    uint64_t *
        /* sixteen for each place that may be taken: small enough for the processor's cache, and nearly all questions end there */
        bits;
    size_t bit_mask;
    uint64_t ipv4, ipv6[3]; /* bit n: there are networks of this length */
    bool kinds[OBSERVABLE_KIND_COUNT + 2];
    struct urlindex urls;
};

bool valueset_init(struct valueset *set, uint64_t seed) MUST_USE; /* false: no memory */
void valueset_free(struct valueset *set);
/* In normal form (node/formats/values/observable.h). False: no memory. */
bool valueset_add(struct valueset *set, struct observable value) MUST_USE;
/* The same, for logs: also in the form of sought.h, and a URL for valueset_urls. */
bool valueset_add_sought(struct valueset *set, struct observable value) MUST_USE;

/* A value's hash is taken from its end on, so that a name and all names above it take one pass: begin, each byte from the last to
   the first, end. */
#define VALUESET_FACTOR 0x9e3779b97f4a7c15ull
static inline uint64_t valueset_begin(const struct valueset *set) { return set->seed; }
static inline uint64_t valueset_byte(uint64_t hash, uint8_t byte) { return (hash ^ byte) * VALUESET_FACTOR; }
static inline uint64_t valueset_end(uint64_t hash, unsigned kind) {
    hash = (hash ^ (hash >> 32) ^ kind) * VALUESET_FACTOR;
    return (hash ^ (hash >> 29)) | 1; /* never 0 */
}

static inline bool valueset_has_hash(const struct valueset *set, uint64_t hash) {
    size_t bit = (hash >> 20) & set->bit_mask;
    if (!(set->bits[bit / 64] >> bit % 64 & 1)) return false;
    for (size_t at = hash >> 1 & set->mask; set->places[at]; at = (at + 1) & set->mask)
        if (set->places[at] == hash) return true;
    return false;
}

/* Of a URL: between "//" and the port, path, query or fragment, behind a user's name; empty: it has none. */
struct bytes valueset_url_host(struct bytes url);

enum valueset_beginning {
    VALUESET_ORIGIN, /* "https://host:port/", of URLs whose path a proxy cannot see */
    VALUESET_PATH    /* all but the query, of URLs that have one */
};
/* Some held URLs that begin so, in normal form. Returns how many. */
size_t valueset_urls(const struct valueset *set, enum valueset_beginning which, struct bytes beginning,
                     struct bytes out[static URLINDEX_FOUND_MAX]);

bool valueset_has(const struct valueset *set, unsigned kind, struct bytes value);
/* Is it held, or a network around it? Of OBSERVABLE_IPV4 or _IPV6. */
bool valueset_has_address(const struct valueset *set, struct observable address);

#endif
