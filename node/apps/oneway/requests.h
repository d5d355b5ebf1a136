/* requests: one-way links, at their outer and their inner end.
   node/control/requests.h explains the notation. */
#ifdef REQUEST

VERBS(243, ASK_PARCEL)
/* The state of all links, or with an object's id the link by which it had left when it was withdrawn. Reply: a document
   {inward: [...], outward: [...]}, or {id, link, removal, withdrawn}. */
VERB(ASK_PARCEL, "status", "parcel status", TABLE(ask_verb), BY_LOGIN | BY_OPERATOR, 0, oneway_ask_status)
VERB(ASK_PARCEL, "left", "parcel left", TABLE(ask_named), BY_LOGIN, 0, oneway_ask_left)
/* Forgets a link at either end. The inner end also removes its objects. Reply: a document {link, objects}. */
VERB(ASK_PARCEL, "remove", "parcel remove", TABLE(ask_named), BY_LOGIN, CHANGES | NAME | DESTROYS | IF_STOLEN(HARMLESS),
     oneway_ask_remove, SECOND(when_erasing, shows_name, seen_in_agency))
/* The link's key file, with keys that are made now if there are none. Reply: an ANSWER_KEPT frame, then [1 if they are new]. */
VERB(ASK_PARCEL, "key", "parcel key", TABLE(ask_parcel_key), BY_LOGIN, CHANGES | NAME | WIDENS | IF_STOLEN(HARMLESS),
     outward_ask_key)
/* Does one turn of work for the asking hook's link. Reply: a parcel in ANSWER_KEPT frames if one is due, then a told_parcel. */
VERB(ASK_PARCEL, "next", "parcel next", TABLE(ask_parcel_next), BY_HOOK, SHOWS, outward_ask_next)
/* Accepts the parcels of a key file. Reply: a document {link, agency, key, replaced}. */
VERB(ASK_PARCEL, "trust", "parcel trust", TABLE(ask_parcel_trust), BY_LOGIN, CHANGES | NAME | WIDENS | IF_STOLEN(HARMLESS),
     inward_ask_trust)
/* A piece of a file. Reply: a told_parcel_read, which for the last piece comes when the parcel is on disk. */
VERB(ASK_PARCEL, "put", "parcel put", TABLE(ask_parcel_put), BY_LOGIN | BY_HOOK, 0, inward_ask_put)
/* Reply, once all is removed that the parcels so far no longer name: [a number that changes with the trusted keys]. */
VERB(ASK_PARCEL, "settle", "parcel settle", TABLE(ask_verb), BY_LOGIN | BY_HOOK, 0, inward_ask_settle)

#elif !defined NODE_ONEWAY_REQUESTS_H
#define NODE_ONEWAY_REQUESTS_H

#include "node/control/bodies.h"

#define REQUEST_ROWS "node/apps/oneway/requests.h"
#include "node/control/request_names.h"

#define PARCEL_PIECE_BYTES (1u << 20)

struct ask_parcel_key {
    struct bytes name;
    bool replace;
};
SCHEMA_FOR(ask_parcel_key);

struct ask_parcel_next {
    bool all;      /* begin a full round */
    uint64_t lost; /* the number of the last parcel, if its file could not be written; else 0 */
};
SCHEMA_FOR(ask_parcel_next);

struct told_parcel {
    uint64_t series, number; /* number 0: there is no parcel */
    uint64_t objects;        /* in the inventory */
    uint64_t unconfirmed;    /* objects that were withdrawn after they had left */
    bool more;               /* ask again at once */
};
SCHEMA_FOR(told_parcel);

struct ask_parcel_trust {
    struct bytes name, file;
    uint64_t silent_ms; /* after which the link counts as silent; 0: three of its heartbeats */
};
SCHEMA_FOR(ask_parcel_trust);

struct ask_parcel_put {
    uint64_t offset;
    struct bytes piece;
    bool last;
};
SCHEMA_FOR(ask_parcel_put);

enum parcel_outcome {
    PARCEL_PARTIAL, /* more pieces are to come */
    PARCEL_READ,
    PARCEL_KNOWN,    /* it was read before, or its series is over */
    PARCEL_UNSIGNED, /* no trusted key has signed these bytes */
    PARCEL_MALFORMED,
    PARCEL_LATER, /* of a later version of the format */
    PARCEL_OUTCOMES
};

struct told_parcel_read {
    enum parcel_outcome outcome;
    uint64_t stored, removed; /* objects */
};
SCHEMA_FOR(told_parcel_read);

#endif
