/* requests_misp: what MISP servers read.
   node/control/requests.h explains the notation. */
#ifdef REQUEST

/* Gets an event of the MISP feed, or the next piece of its manifest.json or hashes.csv. Reply: ANSWER_KEPT frames (told_bytes) with
   the text, then a told_misp_feed. ERR_NOT_FOUND: there is no such event. */
REQUEST(214, ASK_MISP_FEED, "misp feed", TABLE(ask_misp_feed), BY_LOGIN | BY_TOKEN | BY_HOOK, SHOWS, misp_feed_ask)
/* Does one piece of a search of MISP's API. Reply: ANSWER_KEPT frames (told_bytes), then a told_misp_search. The frames hold the
   attributes as JSON, each after a comma; or the UUIDs of the events; or for a sighting the UUIDs of each attribute and its
   event. */
REQUEST(240, ASK_MISP_SEARCH, "misp search", TABLE(ask_misp_search), BY_TOKEN, SHOWS, misp_search_ask)

#elif !defined NODE_REQUESTS_MISP_H
#define NODE_REQUESTS_MISP_H

#include "node/control/bodies.h"
#include "node/formats/text/uuid.h"

/* The options by which an export or a hook chooses objects and values; all zero: everything. */
struct misp_choice {
    enum tlp tlp_max;
    unsigned kinds; /* bits of enum observable_kind */
    struct bytes type, author, filter, subscription;
};
SCHEMA_FOR(misp_choice);

/* MISP_FEED_NOTHING only waits for the feed to become current. */
enum misp_feed_file { MISP_FEED_NOTHING, MISP_FEED_MANIFEST, MISP_FEED_HASHES, MISP_FEED_EVENT };

/* How an event is written for MISP's API. */
enum misp_api_bits {
    MISP_API = 1,             /* with decimal ids, and without deleted attributes */
    MISP_API_DELETED = 2,     /* with them */
    MISP_API_METADATA = 4,    /* without any attributes */
    MISP_API_WARNINGLIST = 8, /* without values that are on a never-block list */
};

struct ask_misp_feed {
    enum misp_feed_file file;
    uint64_t after;           /* 0 for the first piece, then what the last reply said */
    uint8_t uuid[UUID_BYTES]; /* of the event */
    uint32_t wait_ms;         /* the longest that the reply waits for the feed to become current; 0: it shows the feed as it is */
    bool others, published;   /* as in struct misp_audience (node/engine/misp/event_read.h) */
    unsigned distribution;
    struct misp_choice choice;
    unsigned api; /* enum misp_api_bits; 0 for the feed */
};
SCHEMA_FOR(ask_misp_feed);

struct told_misp_feed {
    uint64_t after;
    bool more;    /* there is another piece */
    bool current; /* the feed had all changes up to the request; false if the request did not wait */
};
SCHEMA_FOR(told_misp_feed);

/* A position in the order of a search's results. All zero: before the first. */
struct misp_place {
    uint64_t time_s; /* 0 unless the order is by time */
    uint64_t event, cursor, attribute;
};

struct ask_misp_search {
    unsigned kind;              /* enum misp_query_kind */
    struct bytes address, body; /* as for misp_query_read (node/formats/misp/misp_query.h) */
    uint64_t now_s;
    struct misp_place after;
    uint64_t skip, take; /* numbers of results; `take` 0: no limit */
    bool waited;         /* the catalogue has been current since the search began */
};
SCHEMA_FOR(ask_misp_search);

struct told_misp_search {
    struct misp_place after;
    uint64_t skipped, taken;
    uint64_t reported; /* sightings that their authors have heard of */
    bool more;
    bool current; /* false: nothing was searched; wait with ASK_MISP_FEED */
};
SCHEMA_FOR(told_misp_search);

#endif
