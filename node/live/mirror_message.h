/* mirror_message: the server's messages to a mirror: a live client that keeps a copy equal to all that it may see (LIVE.md,
   "Mirrors"). Pure. */
#ifndef NODE_MIRROR_MESSAGE_H
#define NODE_MIRROR_MESSAGE_H

#include "node/control/page_record.h"
#include "node/formats/stix/blockable.h"
#include "node/live/live_message.h"

/* A value of an indicator, with the verdict that this indicator alone justifies. */
struct mirror_value {
    struct bytes kind; /* observable_kind_name, or tlsprint_label of a fingerprint */
    struct bytes value, verdict, reason;
};
SCHEMA_FOR(mirror_value);

/* The newest version of an object. */
struct mirror_put {
    struct fetch_position position;
    struct bytes agency, id; /* together they name the object */
    struct bytes author, label, type, text;
    bool personal; /* it is marked as personal or police data */
    /* the strongest verdict among the indicator's values, and its reason; empty: the object is no indicator */
    struct bytes verdict, reason;
    uint64_t from_ms, until_ms; /* an indicator's period of validity; 0: open */
    struct schema_list values;  /* of struct mirror_value */
};
SCHEMA_FOR(mirror_put);

struct mirror_drop {
    struct fetch_position position;
    struct bytes agency, id, cause;
    uint64_t version; /* the cursor of the one version that is gone, while others stay; 0: the object is gone */
};
SCHEMA_FOR(mirror_drop);

/* The message that the live feed sends to a mirroring client after each page of updates. */
struct mirror_page {
    struct fetch_position position;
    bool more;
    /* changes when objects that were sent earlier may now be judged differently, so that the mirror must read them again */
    uint64_t terms;
    uint64_t review_ms; /* from this time on, objects that were sent earlier may be judged differently; 0: no such time is known */
    bool partial;       /* the node lacks older objects that another node of its agency has */
};
SCHEMA_FOR(mirror_page);

/* Writes the message `put`, which gives a mirror an object. `blockable`: what the item's text says about blocking its values. */
void mirror_object_write(struct buf *out, const struct live_object *object, const struct page_record *record,
                         const struct item *item, const struct blockable *blockable);

#endif
