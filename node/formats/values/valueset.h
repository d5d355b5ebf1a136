/* valueset: a set of value hashes, for millions of membership tests per second. The caller looks up each positive result where the
   values are stored. Only one thread may add, and only while no thread tests. Pure. */
#ifndef NODE_VALUESET_H
#define NODE_VALUESET_H

#include "gossip/records/item.h"
#include "node/base/hashtable.h"
#include "node/formats/values/urlindex.h"

/* Two extra kinds of entry in a valueset, numbered after enum observable_kind: the host of a stored URL, as text; and the host of a
   stored URL that has a port. */
#define VALUESET_URL_HOST OBSERVABLE_KIND_COUNT
#define VALUESET_URL_PORT (OBSERVABLE_KIND_COUNT + 1)
#define VALUESET_BORN                                                                                                              \
    (OBSERVABLE_KIND_COUNT + 2) /* a further pseudo-kind: the date of birth in a person's term (term.h), as YYYYMMDD and as YYYY */

#define VALUESET_ENDING_WORDS (1 << 16)

typedef bool valueset_asks(void *context, struct observable value);

struct valueset {
    uint64_t seed; /* random seed of the hash, so that nobody can provoke collisions */
    struct hashtable hashes;
    /* A bitmap that is tested before the hash table, with at least sixteen bits for each value. It fits the processor's cache, and
       rules out nearly all absent values. */
    uint64_t *bits;
    size_t bit_mask;
    uint64_t ipv4, ipv6[3]; /* bit n is set if the set has an IPv4 (or IPv6) network with prefix length n */
    bool kinds[VALUESET_BORN + 1];
    /* a bitmap of VALUESET_ENDING_WORDS words for the last characters of the set's identifiers, to rule texts out quickly
       (identifier_scan.h); null if the set has no terms */
    uint64_t *endings;
    unsigned terms; /* bit n is set if the set has a term of enum term_kind n */
    struct urlindex urls;
    valueset_asks *asks; /* set by valueset_asking */
    void *context;
};

/* A set that keeps nothing, and has `asks` say whether it has a value. It seems to have every hash, and has no URLs by their
   beginning. Nothing can be added to it, and it needs no valueset_free. */
struct valueset valueset_asking(valueset_asks *asks, void *context);

bool valueset_init(struct valueset *set, uint64_t seed) MUST_USE; /* initialises an empty set; false if out of memory */
void valueset_free(struct valueset *set);
/* Adds a value in normal form (node/formats/values/observable.h). False if out of memory. */
bool valueset_add(struct valueset *set, struct observable value) MUST_USE;
/* Adds a value like valueset_add, and what matching logs needs besides: the value's search key (search_key.h) and, for a URL, its
   prefixes, by which valueset_urls finds it. */
bool valueset_add_with_search_key(struct valueset *set, struct observable value) MUST_USE;

/* The multiplier of the set's hash. A value is hashed from its last byte to its first (valueset_begin, valueset_byte for each byte,
   valueset_end), so that one pass gives the hashes of a name and all its parent domains. */
#define VALUESET_FACTOR 0x9e3779b97f4a7c15ull
static inline uint64_t valueset_begin(const struct valueset *set) { return set->seed; }
static inline uint64_t valueset_byte(uint64_t hash, uint8_t byte) { return (hash ^ byte) * VALUESET_FACTOR; }
static inline uint64_t valueset_end(uint64_t hash, unsigned kind) {
    hash = (hash ^ (hash >> 32) ^ kind) * VALUESET_FACTOR;
    return (hash ^ (hash >> 29)) | 1; /* set the lowest bit, so that the hash is never 0, which marks a free slot */
}

static inline bool valueset_has_hash(const struct valueset *set, uint64_t hash) {
    size_t bit = (hash >> 20) & set->bit_mask;
    if (!(set->bits[bit / 64] >> bit % 64 & 1)) return false;
    return set->asks || hashtable_find(&set->hashes, hash);
}

/* A URL's host: after "//" and any user name, up to the port, path, query or fragment. Empty if it has none. */
struct bytes valueset_url_host(struct bytes url);

enum valueset_beginning {
    /* look up stored URLs by their prefix "https://host:port/"; used for proxy logs, which cannot show the path of an encrypted
       request */
    VALUESET_ORIGIN,
    VALUESET_PATH /* the prefix of a URL that ends before its query string; only for URLs that have a query string */
};
/* Finds some stored URLs with this prefix, in normal form. Returns their number. */
size_t valueset_urls(const struct valueset *set, enum valueset_beginning which, struct bytes beginning,
                     struct bytes out[static URLINDEX_FOUND_MAX]);

bool valueset_has(const struct valueset *set, unsigned kind, struct bytes value);
/* True if the set has this OBSERVABLE_IPV4 or _IPV6 address, or a network that contains it. */
bool valueset_has_address(const struct valueset *set, struct observable address);

#endif
