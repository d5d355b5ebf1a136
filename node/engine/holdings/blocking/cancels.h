/* cancels: a table of the benign verdicts and revocations that may cancel reports, by value, author and kind. Nothing in it is
   ever displaced, and a question about one author costs nothing for what others have published. It holds keyed hashes, not values.
   Entries of removed objects stay until the next start, so the asker checks each indicator that it is offered. */
#ifndef NODE_CANCELS_H
#define NODE_CANCELS_H

#include "node/base/hashtable.h"
#include "node/engine/holdings/blocking/claims.h"

/* One indicator. */
struct cancel {
    uint64_t cursor, modified_ms;
    uint64_t from_ms, until_ms; /* the period in which it cancels; until_ms 0: no end */
    uint64_t told_ms;           /* consumers know of its start and end up to this time */
    uint64_t serial;            /* of the last asker that checked it */
    bool stands;                /* what that asker found */
};

/* Zero-initialise. Links and indicators are numbered from 1; 0: none. */
struct cancels {
    struct cancel *list;
    size_t count, room;
    /* For each value, author and kind, a chain of indicators that begins with the last one added. */
    struct cancel_link {
        uint32_t cancel, next;
        uint64_t latest_ms; /* the greatest modified_ms from here to the chain's end */
    } * links;
    size_t link_count, link_room;
    struct hashtable slots; /* of struct cancel_slot, one for each chain */
    bool prefixes[2][129];  /* the prefix lengths of the IPv4 and IPv6 values in the table */
};

/* Adds the values that the indicator may cancel. Returns it, valid until the next call; null: it cancels none. */
struct cancel *cancels_add(struct cancels *all, struct engine *engine, const struct object_view *view, const struct claim *claim,
                           const uint8_t author[static AGENCY_ID_BYTES]);

struct cancel_question {
    struct observable value;
    const uint8_t *author;
    enum verdict_reason kind; /* VERDICT_BENIGN or VERDICT_REVOKED */
    uint64_t now_ms;
    uint64_t serial;                                /* not 0. `stands` is asked once for each serial and indicator. */
    bool (*stands)(void *context, uint64_t cursor); /* must not add to the table */
    void *context;
};
/* The author's last modified indicator of the value, or of a network around it, that is in force and stands; null: none. */
const struct cancel *cancels_newest(struct cancels *all, const struct engine *engine, const struct cancel_question *question);

/* A number that the caller may keep for a value, at first 0; valid until the next call. Null: it has none. */
uint64_t *cancels_note(struct cancels *all, const struct engine *engine, struct observable value, bool make);

void cancels_free(struct cancels *all);

#endif
