/* fetch_wire: the bodies of FRAME_ASK_TAKE and FRAME_ASK_TAKEN, and of the last reply to FRAME_ASK_TAKE (node/control/protocol.h).
   The command line and the web, live and hook processes use them on one side, the engine on the other. Pure. */
#ifndef NODE_FETCH_WIRE_H
#define NODE_FETCH_WIRE_H

#include "gossip/policy/policy_facts.h"
#include "node/base/fields.h"
#include "node/control/scope.h"
#include "node/neverblock/stops.h"

#define SUBSCRIPTION_NAME_BYTES_MAX FIELDS_NAME_BYTES_MAX

/* A consumer's position: it has all objects up to `cursor`, and all rows of the withdrawal list up to `gone`. */
struct fetch_position {
    uint64_t cursor, gone;
};

/* The kind of consumer that fetches objects. With the consumer's name it selects the stored record of what that consumer may read
   (consumers.h). These numbers go into stored hashes. */
enum fetch_kind {
    FETCH_KIND_NONE = 0,   /* the node's local user, for whom no permissions are recorded */
    FETCH_KIND_TOKEN = 1,  /* a client of the web process, identified by its token */
    FETCH_KIND_CLIENT = 2, /* a client of the live feed */
    FETCH_KIND_HOOK = 3,
    FETCH_KIND_SUBSCRIPTION = 4, /* never sent in a request: selects the permissions recorded for a subscription itself */
};
#define FETCH_TERMS_BYTES 32 /* size of the hash of a consumer's permissions */

/* A request for the changes after a position. */
struct fetch_question {
    struct bytes subscription; /* name of the subscription to read from; empty: none */
    enum policy_exit exit;     /* the output channel whose policy rules apply (TAXII, hook ...); 0: that of the subscription */
    struct bytes who;          /* the consumer's name, as recorded in the ledger */
    unsigned labels;           /* the TLP labels to return: bit n stands for value n of enum tlp */
    uint64_t limit;            /* the most objects and withdrawals to return; 0: the engine's default */
    bool stored;               /* begin at the subscription's stored position; otherwise at `at` */
    struct fetch_position at;
    struct bytes filter; /* filter expression that objects must match; empty: no filter */
    bool as_objects;     /* send objects as ANSWER_OBJECT frames instead of ANSWER_PAGE records */
    struct scope scope;  /* the groups whose objects are returned; all zero: no group's */
    bool fresh;          /* `at` is an assigned start, not a position that the consumer reported: it has received nothing yet */
    enum fetch_kind kind;
    struct bytes terms; /* the consumer's further permissions, hashed by the requesting process; empty: none */
    bool keeps;         /* the consumer keeps the objects, and its copy must always equal a fetch from the start */
};
#define FETCH_LABELS_ALL 0x3eu /* TLP:CLEAR to TLP:RED: the policy and the subscription narrow this */

const struct schema *fetch_question_schema(void);
/* Views point into the body. False: malformed or out of range. Omitting the fields after `gone` requests all groups. */
bool fetch_question_read(struct fetch_question *out, struct bytes body) MUST_USE;

/* The consumer's position after a reply. */
struct fetch_end {
    uint64_t count; /* number of objects and withdrawals sent */
    struct fetch_position at;
    bool more;
    bool reset; /* nothing was sent: the consumer drops its data and continues at `at` */
    /* The next two fields are set only if the request had `keeps` (the consumer mirrors the objects); otherwise they are zero. */
    uint64_t terms;    /* identifies the rules that select the objects; if it changes, fetch from the start */
    uint64_t until_ms; /* wall time from which the result may change with no object added or withdrawn; 1: any time; 0: never */
};
SCHEMA_FOR(fetch_end);

/* The final reply to an ASK_FEED. */
struct feed_end {
    uint64_t count, after; /* objects sent; the last cursor examined */
    uint64_t withheld;     /* number of objects that the policy withheld */
    struct stops stops;    /* the never-block lists that caused values to be left out */
};
SCHEMA_FOR(feed_end);

/* A consumer's acknowledgement: it has everything up to `at`, and has received `delivered` more objects. A zero in `at` leaves that
   position unchanged. */
struct acknowledge_question {
    struct bytes subscription;
    struct fetch_position at;
    uint64_t delivered;
};
SCHEMA_FOR(acknowledge_question);

/* Writes the JSON text that stands for a withdrawn object, such as {"cause":"recall"}. */
void fetch_cause_write(struct buf *out, const char *cause);
struct bytes fetch_cause_read(struct bytes text); /* returns the "cause" member of a withdrawal's JSON text; empty if it has none */

#endif
