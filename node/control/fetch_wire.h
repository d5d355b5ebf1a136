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

/* The kind of consumer that fetches objects. Together with the consumer's name, it selects the stored record of what that consumer
   may read (consumers.h). These numbers are part of stored hashes, so they must not change. */
enum fetch_kind {
    /* the consumer is the node's local user; unlike for tokens and clients, the node keeps no record of what this user may read */
    FETCH_KIND_NONE = 0,
    FETCH_KIND_TOKEN = 1,  /* a client of the web process, identified by its token */
    FETCH_KIND_CLIENT = 2, /* a client of the live feed */
    FETCH_KIND_HOOK = 3,
    /* stands for a subscription itself, not for one of its consumers, in the stored records of who may read what; this kind is
       never sent in a request */
    FETCH_KIND_SUBSCRIPTION = 4,
};
#define FETCH_TERMS_BYTES 32 /* size of the hash of a consumer's permissions */

/* A consumer's request for the objects that arrived, and those that were withdrawn, after its position. */
struct fetch_question {
    struct bytes subscription; /* name of the subscription to read from; empty: none */
    enum policy_exit exit;     /* the output channel whose policy rules apply (TAXII, hook ...); 0: that of the subscription */
    struct bytes who;          /* the consumer's name, as recorded in the ledger */
    unsigned labels;           /* the TLP labels to return: bit n stands for value n of enum tlp */
    uint64_t limit;            /* the most objects and withdrawals to return; 0: the engine's default */
    /* true: fetch the changes after the position that the node has stored for the subscription; false: after the position `at` in
       this request */
    bool stored;
    struct fetch_position at;
    struct bytes filter; /* filter expression that objects must match; empty: no filter */
    bool as_objects;     /* send objects as ANSWER_OBJECT frames instead of ANSWER_PAGE records */
    struct scope scope;  /* the groups whose objects are returned; all zero: no group's */
    /* `at` is a starting position that was assigned to a new consumer, not one that the consumer reported; the consumer has
       received nothing yet */
    bool fresh;
    enum fetch_kind kind;
    /* a hash of the consumer's further access rights, beyond the labels and groups in this request, such as the subscriptions that
       a live client may read. The requesting process computes it, so that the engine notices when those rights change. Empty: there
       are none. */
    struct bytes terms;
    /* the consumer mirrors the objects: after applying the changes, it must hold exactly what a new fetch from the beginning would
       return */
    bool keeps;
};
/* the bits of all labels from TLP:CLEAR to TLP:RED; the policy and the subscription may still exclude some */
#define FETCH_LABELS_ALL 0x3eu

const struct schema *fetch_question_schema(void);
/* Decodes a consumer's request for new and withdrawn objects; views point into the body. Returns false if the request is malformed
   or out of range. A short body that ends after the consumer's position selects no groups, and is taken to ask for the objects of
   all groups. */
bool fetch_question_read(struct fetch_question *out, struct bytes body) MUST_USE;

/* The consumer's position after a reply. */
struct fetch_end {
    uint64_t count; /* number of objects and withdrawals sent */
    struct fetch_position at;
    bool more;
    bool reset; /* a reset: no objects were sent; the consumer must drop its data and fetch again from `at` */
    /* The next two members, `terms` and `until_ms`, tell a consumer that mirrors the objects when its copy is out of date. They are
       zero unless the request set the flag `keeps`, which marks such a consumer. */
    /* identifies the rules that select objects for this consumer; if it changes, the consumer must fetch everything again */
    uint64_t terms;
    /* the wall-clock time from which the consumer's selection of objects may change merely because time has passed, with no object
       added or withdrawn; 1: at any time; 0: never */
    uint64_t until_ms;
    bool partial; /* only in a mirror_end: the node lacks older objects that another node of its agency has */
};
SCHEMA_FOR(fetch_end);
SCHEMA_AS(mirror_end, fetch_end); /* its form for a mirror of the live feed */

/* The final reply to an ASK_FEED. */
struct feed_end {
    /* count: number of objects sent. after: the last cursor examined, after which the next request continues. */
    uint64_t count, after;
    uint64_t withheld;  /* number of objects that the policy withheld */
    struct stops stops; /* the never-block lists that caused values to be left out */
};
SCHEMA_FOR(feed_end);

/* A consumer's acknowledgement: it has all changes up to the position `at`, and has received `delivered` objects since its last
   acknowledgement. A member of `at` that is zero leaves that part of the stored position unchanged. */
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
