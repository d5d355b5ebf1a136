/* requests_objects: reading objects, directly or through a subscription.
   node/control/requests.h explains the notation. */
#ifdef REQUEST

/* The body of ANSWER_OBJECT is struct told_object (node/control/answer.h). */

/* ANSWER_OBJECT..., DONE [count uint]. An address also matches the stored CIDRs that contain it. */
REQUEST(83, ASK_SEARCH, "search", TABLE(ask_values), BY_LOGIN, SHOWS, query_search)
/* The values stored after a cursor, a few pages at a time, for a client that looks for them elsewhere.
   ANSWER_VALUES: for each value u8 kind, u16 length, value; DONE [cursor uint, more 0 or 1]. */
REQUEST(135, ASK_VALUES, "values", TABLE(ask_held), BY_LOGIN, SHOWS, query_values)
/* ANSWER_OBJECT..., DONE [count uint] */
REQUEST(84, ASK_GET, "get", TABLE(ask_get), BY_LOGIN, SHOWS, query_get)
/* ANSWER_OBJECT..., DONE feed_end (node/control/fetch_wire.h); no DONE with `follow`. */
REQUEST(85, ASK_FEED, "feed", TABLE(ask_feed), BY_LOGIN, SHOWS, query_feed)
/* The objects after a cursor and a moment, in order of arrival: ANSWER_PAGE... (node/control/page_record.h), DONE told_page_end. */
REQUEST(112, ASK_PAGE, "page", TABLE(ask_page), BY_LOGIN | BY_TOKEN | BY_LIVE, SHOWS, query_page)
/* The changes after a consumer's position, or with `stored` after the subscription's (node/control/fetch_wire.h).
   Withdrawals come first, as records with CONTROL_VERSION_GONE. The cursor is the object's; added_us is the tombstone's number (0:
   there is none, a newer version is not for this consumer). The item has type, id, label, the moment as its time of modification,
   and the text {"cause": "recall", "expiry", "retention", "erasure", "group", "revoked" or "newer"}. Objects after the position get
   no withdrawal; objects of which another version is stored get one only with `keeps`.
   ANSWER_PAGE... (with as_objects: ANSWER_OBJECT...), DONE fetch_end. */
REQUEST(116, ASK_TAKE, "take", TABLE(fetch_question), READERS, SHOWS, fetch_ask)
/* DONE [] once the subscription's position is on disk. The position only moves forward, but is set after a reset, and stays between
   a rewind and the next stored `take`. With cursor and gone 0 only the counts change. */
REQUEST(117, ASK_TAKEN, "taken", TABLE(acknowledge_question), READERS, 0, acknowledge_ask)
/* document {id, to, decisions: [{author, label, exit, allow, rule, reason, inputs: [{name, value}...], sent}...]} for each author's
   newest version. `sent`: yes, no or waits; empty if another node published the object or `to` is an exit. */
REQUEST(130, ASK_WHY, "why", TABLE(ask_why), BY_LOGIN | BY_ANALYSTS, SHOWS, why_ask)

/* Each is answered with a document, except `test`. Filters: deploy/manual/FILTER.md. */
VERBS(115, ASK_SUBSCRIPTION)
VERB(ASK_SUBSCRIPTION, "add", "subscription add", TABLE(ask_subscription_add), BY_LOGIN | BY_HOOK, CHANGES | NAME,
     subscription_ask_add)
VERB(ASK_SUBSCRIPTION, "remove", "subscription remove", TABLE(ask_named), BY_LOGIN, CHANGES | NAME, subscription_ask_remove)
VERB(ASK_SUBSCRIPTION, "rewind", "subscription rewind", TABLE(ask_subscription_rewind), BY_LOGIN, CHANGES | NAME,
     subscription_ask_rewind)
VERB(ASK_SUBSCRIPTION, "show", "subscription show", TABLE(ask_named), READERS, 0, subscription_ask_show)
VERB(ASK_SUBSCRIPTION, "list", "subscription list", TABLE(ask_subscription_list), BY_LOGIN, 0, subscription_ask_list)
/* ANSWER_OBJECT... for the newest matches, DONE [count, examined, matched, withheld by policy or label, cursor after which the
   search began]. */
VERB(ASK_SUBSCRIPTION, "test", "subscription test", TABLE(ask_subscription_test), BY_LOGIN, SHOWS, subscription_ask_test)

#elif !defined NODE_REQUESTS_OBJECTS_H
#define NODE_REQUESTS_OBJECTS_H

#include "gossip/policy/policy_facts.h"
#include "node/control/bodies.h"
#include "node/control/scope.h"
#include "node/formats/filter/filter.h"

/* all: the values of all objects, not only of indicators. */
struct ask_held {
    uint64_t after;
    bool all;
};
SCHEMA_FOR(ask_held);

/* author null: any. */
struct ask_get {
    struct bytes id;
    struct bytes author;
};
SCHEMA_FOR(ask_get);

/* type and author null, tlp_max TLP_NONE: any. limit 0: none. exit left out: local. If filter and subscription are both null,
   neither is sent: a node of the first release takes both or neither. */
struct ask_feed {
    uint64_t after;
    bool follow;
    struct bytes type;
    enum tlp tlp_max;
    struct bytes author;
    uint64_t limit;
    enum policy_exit exit;
    struct bytes filter;
    struct bytes subscription;
};
SCHEMA_FOR(ask_feed);

/* versions: the CONTROL_VERSION_ bits that are wanted; 0: all versions, unmarked; CONTROL_VERSION_GONE alone: the last month's
   withdrawals, and `after` is a tombstone's number. No types, no ids: any. */
struct ask_page {
    uint64_t after;
    uint64_t after_us;
    unsigned labels;
    unsigned versions;
    uint64_t limit;
    enum policy_exit exit;
    struct bytes who;
    struct schema_list types;
    struct schema_list ids;
    struct scope scope;
};
SCHEMA_FOR(ask_page);

struct told_page_end {
    uint64_t count;
    uint64_t after;
    bool more;
};
SCHEMA_FOR(told_page_end);

/* to: an agency or an exit. */
struct ask_why {
    struct bytes id;
    struct bytes to;
};
SCHEMA_FOR(ask_why);

struct ask_subscription_add {
    struct bytes name;
    struct bytes filter;
    enum tlp tlp_max;
    enum policy_exit exit;
    bool from_start;
};
SCHEMA_FOR(ask_subscription_add);

struct ask_subscription_rewind {
    struct bytes name;
    uint64_t cursor;
};
SCHEMA_FOR(ask_subscription_rewind);

/* after: the last name of the previous part. */
struct ask_subscription_list {
    struct bytes after;
};
SCHEMA_FOR(ask_subscription_list);

/* Without a name, the filter alone is tested. */
struct ask_subscription_test {
    struct bytes name;
    struct bytes filter;
    uint64_t limit;
};
SCHEMA_FOR(ask_subscription_test);

#endif
