/* requests_misp: what MISP servers read.
   node/control/requests.h explains the notation. */
#ifdef REQUEST

/* Gets an event of the MISP feed, or the next piece of its manifest.json or hashes.csv. Reply: ANSWER_KEPT frames (told_bytes) with
   the text, then a told_misp_feed. ERR_NOT_FOUND: there is no such event. */
REQUEST(214, ASK_MISP_FEED, "misp feed", TABLE(ask_misp_feed), BY_LOGIN | BY_TOKEN | BY_HOOK, SHOWS, misp_feed_ask)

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

struct ask_misp_feed {
    enum misp_feed_file file;
    uint64_t after;           /* 0 for the first piece, then what the last reply said */
    uint8_t uuid[UUID_BYTES]; /* of the event */
    uint32_t wait_ms;         /* the longest that the reply waits for the feed to become current; 0: it shows the feed as it is */
    bool others, published;   /* as in struct misp_audience (node/engine/misp/event_read.h) */
    unsigned distribution;
    struct misp_choice choice;
};
SCHEMA_FOR(ask_misp_feed);

struct told_misp_feed {
    uint64_t after;
    bool more;    /* there is another piece */
    bool current; /* the feed had all changes up to the request; false if the request did not wait */
};
SCHEMA_FOR(told_misp_feed);

#endif
