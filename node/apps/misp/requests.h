/* requests: what MISP servers read.
   node/control/requests.h explains the notation. */
#ifdef REQUEST

/* Gets an event of the MISP feed, or the next piece of its manifest.json or hashes.csv. Reply: ANSWER_KEPT frames (told_bytes) with
   the text, then a told_misp_feed. ERR_NOT_FOUND: there is no such event. */
REQUEST(214, ASK_MISP_FEED, "misp feed", TABLE(ask_misp_feed), BY_LOGIN | BY_TOKEN | BY_HOOK | BY_GUEST, SHOWS | LISTS_ALL,
        misp_feed_ask)
/* Runs one part of a search that a client made through MISP's API. Reply: ANSWER_KEPT frames (told_bytes), then a told_misp_search.
   The frames hold the attributes found, as JSON, each preceded by a comma; for `returnFormat: text` their values, one a line, which
   may repeat; the UUIDs of the events found; or, for a reported sighting, the UUIDs of each matching attribute and its event. */
REQUEST(240, ASK_MISP_SEARCH, "misp search", TABLE(ask_misp_search), BY_TOKEN,
        SHOWS | LISTS_ALL | DISCLOSES | OWN_ROW | IF_STOLEN(HARMLESS), misp_search_ask)

VERBS(245, ASK_MISP_GUEST)
/* Reply: a told_bytes with 8 bytes for each UUID: the timestamp with which the guest has pushed that event; MISP_GUEST_ECHO if it
   has not, and the event is among those that it gets; otherwise 0. */
VERB(ASK_MISP_GUEST, "known", "guest known", TABLE(ask_guest_known), BY_GUEST, 0, guest_ask_known)
/* All of an event or a list has been sent to the guest, with its deletions. */
VERB(ASK_MISP_GUEST, "delivered", "guest delivered", TABLE(ask_guest_delivered), BY_GUEST, 0, guest_ask_delivered)

#elif !defined NODE_MISP_REQUESTS_H
#define NODE_MISP_REQUESTS_H

#include "node/control/bodies.h"
#include "node/formats/text/uuid.h"

#define REQUEST_ROWS "node/apps/misp/requests.h"
#include "node/control/request_names.h"

/* The options by which an export or a hook chooses objects and values; all zero: everything. */
struct misp_choice {
    enum tlp tlp_max;
    unsigned kinds; /* the kinds of values to include, as bits of enum observable_kind */
    struct bytes type, author, filter, subscription;
};
SCHEMA_FOR(misp_choice);

/* The file of the MISP feed that a request asks for. With MISP_FEED_NOTHING it gets no file, and only waits until the feed is up to
   date. */
enum misp_feed_file {
    MISP_FEED_NOTHING,
    MISP_FEED_MANIFEST,
    MISP_FEED_HASHES,
    MISP_FEED_EVENT,
    /* These two are for guests, and stay empty unless the feed is `current` or `wait_ms` is 0. */
    MISP_FEED_INDEX, /* a line of JSON for each event; with MISP_API_METADATA, also with its tags and creator */
    MISP_FEED_VALUES /* the values to block, as struct blocklist_change */
};

/* How an event is written for MISP's API. */
enum misp_api_bits {
    MISP_API = 1,             /* write the event for MISP's API: with decimal ids, and without deleted attributes */
    MISP_API_DELETED = 2,     /* include the event's deleted attributes */
    MISP_API_METADATA = 4,    /* write the MISP event without any attributes */
    MISP_API_WARNINGLIST = 8, /* write the MISP event without the values that are on a never-block list */
    MISP_API_WITH_IDS = 16,   /* write only the attributes with to_ids */
    MISP_API_NO_IDS = 32,     /* write only the attributes without it */
};

struct ask_misp_feed {
    enum misp_feed_file file;
    uint64_t after;           /* where to continue in the file: 0 for the first piece, then the `after` of the previous reply */
    uint8_t uuid[UUID_BYTES]; /* the UUID of the event that is asked for */
    uint32_t wait_ms;         /* the longest that the reply waits for the feed to become current; 0: it shows the feed as it is */
    /* others: the reader is not the MISP server from which this agency's own events came, so it is offered all of those events too.
       published: also mark events with a label stricter than TLP:CLEAR as "published" in MISP's sense. */
    bool others, published;
    unsigned distribution;
    struct misp_choice choice;
    unsigned api;   /* how to write the event for MISP's API, as bits of enum misp_api_bits; 0 for the feed */
    unsigned kinds; /* of MISP_FEED_VALUES, as bits of enum observable_kind */
};
SCHEMA_FOR(ask_misp_feed);

struct told_misp_feed {
    uint64_t after;
    bool more; /* the feed's file continues; ask again with `after` to get its next piece */
    /* the MISP feed included all changes made before this request; always false if the request did not wait for the feed to be
       updated */
    bool current;
    uint64_t stamp_s; /* for a guest: the reply has all changes up to this timestamp */
};
SCHEMA_FOR(told_misp_feed);

#define MISP_GUEST_ECHO      UINT64_MAX
#define MISP_GUEST_KNOWN_MAX 512 /* UUIDs in one request */
/* A guest gets an attribute by two *ways*, or more: with its event, and in the lists of each kind of value. A way is this bit, or
   that of an enum observable_kind. */
#define MISP_WAY_EVENT       1u

struct ask_guest_known {
    struct bytes uuids;
};
SCHEMA_FOR(ask_guest_known);

struct ask_guest_delivered {
    uint8_t uuid[UUID_BYTES]; /* of the event, with MISP_WAY_EVENT */
    unsigned ways;
    uint64_t stamp_s;
};
SCHEMA_FOR(ask_guest_delivered);

/* A position in the order of a search's results. All zero: before the first. */
struct misp_place {
    uint64_t time_s; /* the result's timestamp if results are ordered by time; otherwise 0 */
    uint64_t event, cursor, attribute;
};

struct ask_misp_search {
    unsigned kind; /* what is searched for, as an enum misp_query_kind */
    /* the search parameters from the URL and from the request's body, each a JSON object or empty (see misp_query_read) */
    struct bytes address, body;
    uint64_t now_s;
    struct misp_place after;
    uint64_t skip, take; /* how many results to skip, and how many to return; `take` 0: no limit */
    /* the engine's catalogue of MISP events has been up to date at some time since this search began, so the engine answers without
       updating the catalogue first */
    bool waited;
};
SCHEMA_FOR(ask_misp_search);

struct told_misp_search {
    struct misp_place after;
    uint64_t skipped, taken;
    uint64_t reported; /* number of sightings that were reported to the objects' authors, now or within the last hour */
    bool more;
    bool current; /* false: the MISP catalogue is not up to date, so nothing was searched; wait for it with ASK_MISP_FEED */
};
SCHEMA_FOR(told_misp_search);

#endif
