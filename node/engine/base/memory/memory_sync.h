/* memory_sync: keeps the agency's memory (memory.h) equal at its nodes. Facts travel over the link only.
   A node sends its new facts at once, with the sum of all that it has. A node whose own sum differs
   fetches the buckets that differ, which repairs whatever an absence, a crash or a restore has lost. gossip/AGENCY.md 6 */
#ifndef NODE_MEMORY_SYNC_H
#define NODE_MEMORY_SYNC_H

#include "node/engine/base/memory/memory.h"
#include "node/engine/base/memory/siblings.h"

#define MEMORY_NEWS_TYPE  "comity-memory-news"
#define MEMORY_FETCH_TYPE "comity-memory-fetch"
#define MEMORY_FACTS_TYPE "comity-memory-facts"
#define MEMORY_PART_BYTES (7 * 1024)     /* of facts in one message */
#define MEMORY_DAY_BYTES  (256ull << 20) /* what one sibling may add in a day */

/* A mark names a state of this node's table. Marks rise with each new fact, and mean nothing after a restart. */
uint64_t memory_mark(const struct engine *engine);
/* Has this sibling stored all facts that this node had at the mark? */
bool memory_confirmed(const struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t mark);
/* Has this node, since its start, got all facts that this sibling had at some time? A restored node has started anew. */
bool memory_heard(const struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES]);

enum memory_lag {
    MEMORY_UNMET = 2,       /* there never was a link to it */
    MEMORY_UNHEARD = 4,     /* not memory_heard */
    MEMORY_UNCONFIRMED = 8, /* not memory_confirmed for the present mark */
    MEMORY_UNLINKED = 16,   /* it may have made facts that this node cannot know of */
    MEMORY_ARRIVING = 32,   /* it is linked, and its facts are still being compared or fetched */
    MEMORY_DIFFERS = 64     /* the same, or it has yet to answer on a new link, or a fetch is about to begin */
};
/* Counts the unrevoked siblings that lag in one of these ways, and writes their ids unless `nodes` is null. */
size_t memory_lagging(const struct engine *engine, unsigned lags, uint8_t nodes[][NODE_ID_BYTES]);
/* While a fetch of several parts is coming further: the monotonic time by which its next part is expected. Otherwise 0. */
uint64_t memory_next_part_ms(const struct engine *engine);
/* For a restored node: is a sibling that can be reached still unheard? */
bool memory_awaited(const struct engine *engine);
/* May a revoked node's objects have been recalled unknown to this node? Such recalls travel in payloads. So that is possible if
   this node was off until those had expired, and has heard no sibling since. */
bool memory_outdated(const struct engine *engine);

struct memory_news {
    bool asks;          /* the recipient answers with news of its own */
    uint64_t mark, sum; /* the sender's; a mark of 0: more facts follow, so there is nothing to compare yet */
    uint64_t heard;     /* the recipient's last mark at which the sender has all its facts; 0: none */
    struct bytes facts;
};
SCHEMA_FOR(memory_news);

struct memory_fetch {
    uint64_t number;
    struct bytes from;             /* a place, or its first bytes */
    struct bytes shelves, buckets; /* sums; the buckets are those of the shelf in `from` */
};
SCHEMA_FOR(memory_fetch);

struct memory_facts {
    uint64_t number;
    struct bytes next; /* where to fetch on; empty: that was all */
    struct bytes facts;
};
SCHEMA_FOR(memory_facts);

/* The exchange with one other node. Times are monotonic. */
struct memory_sibling {
    bool linked;
    bool greeted;       /* it has answered since the link opened */
    uint64_t confirmed; /* the last mark of this node whose facts it has */
    uint64_t heard;     /* the last of its marks whose facts this node has */
    uint64_t told;      /* its last mark, if its sum differed then; 0: nothing to fetch */
    uint64_t fetching;  /* what `heard` becomes when the fetch under way is complete; 0: none is */
    uint64_t number;    /* of the fetch that awaits an answer */
    uint8_t from[MEMORY_PLACE_BYTES_MAX];
    size_t from_size;
    uint64_t news_ms, fetch_ms, dial_ms; /* when each is due; news_ms is 0 while none is needed */
    uint64_t pause_ms;                   /* after news; it doubles while nothing is confirmed */
    uint64_t moved_ms;                   /* when the link opened, or a fetch last came further */
    uint64_t behind_ms;                  /* since when it is not known to hold the same facts; 0: it is */
    uint64_t day_ms, day_bytes;          /* the end of its present day, and what it has added in it */
};

struct memory_sync {
    struct memory_sibling siblings[AGENCY_NODES_MAX]; /* in the order of the agency's nodes */
    uint8_t former[NODE_ID_BYTES];                    /* who used this store before this start, or before the restore */
    uint64_t first_mark;                              /* differs with each start, so that the marks of another run do not fit */
    bool absent;                                      /* it was off for as long as payloads last, and has heard no sibling since */
};
MODULE_STATE(memory_sync);

enum err memory_sync_load(struct engine *engine);
void memory_sync_work(struct engine *engine);
void memory_sync_matters(struct engine *engine, const struct matter_visitor *visitor);
statement_handler memory_news_take, memory_fetch_take, memory_facts_take;

#endif
