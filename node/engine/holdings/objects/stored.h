/* stored: all versions that this node stores under one id, with their standing (standing.h). It is the only judge of which
   version is current. What it has read of an id is cached, so that asking for each of n versions reads each of them only once. */
#ifndef NODE_STORED_H
#define NODE_STORED_H

#include "crypto/hash.h"
#include "node/engine/holdings/objects/ends.h"
#include "node/store/store.h"

#define STORED_RETRY_MS     10000
#define STORED_SLOTS        1024
#define STORED_VERSIONS_MAX 100000 /* in the cache, apart from those of the id that was asked for last */

#include <string.h>

struct stored_version {
    struct version version;
    struct rank rank; /* as its page states it (ranks.h) */
    uint64_t cursor;
    uint64_t form; /* a hash of the item, with its label and marks */
    uint8_t author[AGENCY_ID_BYTES];
    /* The node in whose log it stands, and that block: the version's own, unless it was passed on. */
    uint8_t node_id[NODE_ID_BYTES];
    uint64_t seq;
    uint8_t group_id[HASH_BYTES];
    bool grouped;
    bool shown;   /* object_view_at gives it: it is no copy, its node was entitled to it, and it has not ended */
    bool current; /* among the shown versions of its author */
};

/* Sorted by `modified`, then by cursor. */
struct stored_versions {
    const struct stored_version *list;
    size_t count;
    enum err err; /* not OK: some version could not be read, and is missing */
};

struct stored_cache {
    struct stored_slot {
        uint64_t mark;   /* of the id */
        uint64_t moment; /* at which it was compared with the index */
        struct stored_version *list;
        size_t count;
        enum err err;
    } slots[STORED_SLOTS];
    size_t total;
    uint64_t rounds; /* counts rounds of the engine and completed commits */
    struct {         /* the entry whose date was read last, and `rounds` then: all items of a block ask for the same */
        uint8_t node_id[NODE_ID_BYTES];
        uint64_t seq, rounds, time_ms;
    } dated;
};
MODULE_STATE(stored_cache);

void stored_cache_free(struct engine *engine);
void stored_cache_age(struct engine *engine); /* once a round */
void stored_cache_committed(struct engine *engine, uint64_t ticket);

/* The versions of all authors, valid until the next call of a function of this file. Other pages may be read, so views end; `id`
   may point into one. */
struct stored_versions stored_versions(struct engine *engine, struct bytes id);
/* The same, but none if the id is stored only once. That is known without reading a page, and mostly without the index. */
struct stored_versions stored_rivals(struct engine *engine, struct bytes id);
/* Can all versions be read? Work that depends on them waits until then: it is tried again after STORED_RETRY_MS. */
static inline bool stored_readable(struct engine *engine, struct bytes id) { return stored_versions(engine, id).err == OK; }
/* Null: it is not among them. */
const struct stored_version *stored_at(struct stored_versions stored, uint64_t modified_ms, uint64_t cursor);
const struct stored_version *stored_current(struct stored_versions stored, const uint8_t author[static AGENCY_ID_BYTES]);

static inline bool stored_shown_of(const struct stored_version *version, const uint8_t author[static AGENCY_ID_BYTES]) {
    return version->shown && memcmp(version->author, author, AGENCY_ID_BYTES) == 0;
}

#endif
