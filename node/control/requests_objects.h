/* requests_objects: reading objects, directly or through a subscription.
   node/control/requests.h explains the notation. */
#ifdef REQUEST

/* The body of ANSWER_OBJECT is struct told_object (node/control/answer.h). */

/* Finds objects by value; an address also matches stored CIDRs that contain it. Reply: ANSWER_OBJECT frames, then a
   struct told_verdict (node/control/verdict_told.h). */
REQUEST(83, ASK_SEARCH, "search", TABLE(ask_values), BY_LOGIN, SHOWS, query_search)
/* Returns the verdict and score of one value, computed from the objects that the principal may see. The request lists every way in
   which the typed value can be interpreted. Reply: a struct told_verdict. */
REQUEST(200, ASK_VERDICT, "verdict", TABLE(ask_values), BY_LOGIN | BY_TOKEN, SHOWS, verdict_ask)
/* The values whose verdict for the principal is "block", or the changes to them since a position. Reply: ANSWER_VALUES frames with
   a series of struct blocklist_change, then a struct told_blocklist. */
REQUEST(201, ASK_BLOCKLIST, "blocklist", TABLE(ask_blocklist), BY_LOGIN | BY_TOKEN | BY_HOOK, SHOWS | LISTS_ALL, blocklist_ask)
/* The rows of a list in an export format: each report by which a value is in the principal's block list, or for a table each stored
   value. Reply: ANSWER_VALUES frames with a series of struct listed_row, then a struct told_listed. */
REQUEST(177, ASK_LISTED, "listed", TABLE(ask_listing), BY_LOGIN | BY_TOKEN, SHOWS | LISTS_ALL, listed_ask)
/* Returns a batch of the values stored after a cursor, for a client that looks for them elsewhere. Reply: ANSWER_VALUES frames (for
   each value: u8 kind, u16 length, value), then [cursor, more: 0 or 1]. */
REQUEST(135, ASK_VALUES, "values", TABLE(ask_held), BY_LOGIN, SHOWS, query_values)
/* Gets objects by id. Reply: ANSWER_OBJECT frames, then [count]. */
REQUEST(84, ASK_GET, "get", TABLE(ask_get), BY_LOGIN, SHOWS, query_get)
/* Finds the objects that a user may mean by an abbreviated id or a value (node/engine/serving/query/meant.c). Reply: a document
   {id, author, own, type} for each such object that the client may read, then [the cursor at which the next request continues the
   scan; 0: the search is complete]. */
REQUEST(227, ASK_MEANT, "meant", TABLE(ask_meant), BY_LOGIN, SHOWS, meant_ask)
/* Streams the objects after a cursor. Reply: ANSWER_OBJECT frames, then a struct feed_end (node/control/fetch_wire.h); with
   `follow` the reply never ends. */
REQUEST(85, ASK_FEED, "feed", TABLE(ask_feed), BY_LOGIN, SHOWS, query_feed)
/* Returns the objects after a cursor and a time, in order of arrival. Reply: ANSWER_PAGE frames (node/control/page_record.h), then
   a told_page_end. */
REQUEST(112, ASK_PAGE, "page", TABLE(ask_page), BY_LOGIN | BY_TOKEN | BY_LIVE, SHOWS | LISTS_ALL, query_page)
/* Returns the changes after a consumer's position, or with `stored` after the subscription's stored position
   (node/control/fetch_wire.h). Withdrawals come first, as records with CONTROL_VERSION_GONE. Such a record has the withdrawn
   object's cursor, and in added_us the tombstone's number (0: there is no tombstone, because the object was replaced by a newer
   version that this consumer does not get). Its item has type, id, label, the time of withdrawal as its time of modification, and
   the text {"cause": "recall", "expiry", "retention", "erasure", "group", "revoked" or "newer"}. No withdrawal is sent for an
   object after the position. For an object of which another version is stored, one is sent only if the request has `keeps`. Reply:
   ANSWER_PAGE frames (with as_objects: ANSWER_OBJECT frames), then a struct fetch_end. */
REQUEST(116, ASK_TAKE, "take", TABLE(fetch_question), READERS, SHOWS, fetch_ask)
/* Stores how far a subscription's consumer has read. Reply: empty, once that is on disk. The position only moves forward, with two
   exceptions: after a reset any position is accepted, and after the subscription was rewound no position is accepted until the next
   ASK_TAKE from the stored position. If the position's `cursor` and `gone` are both 0, only the subscription's counters change. */
REQUEST(117, ASK_TAKEN, "taken", TABLE(acknowledge_question), READERS, 0, acknowledge_ask)
/* Explains the policy's decision on each author's newest version of an object. Reply: a document {id, to, decisions: [{author,
   label, exit, allow, rule, reason, inputs: [{name, value}...], sent}...]}. `sent` is yes, no or waits; it is empty if another node
   published the object, or if `to` is an output channel and not an agency. */
REQUEST(130, ASK_WHY, "why", TABLE(ask_why), BY_LOGIN | BY_ANALYSTS, SHOWS, why_ask)

/* Manages subscriptions. Every verb except "test" replies with a document. deploy/manual/FILTER.md describes the filters. */
VERBS(115, ASK_SUBSCRIPTION)
VERB(ASK_SUBSCRIPTION, "add", "subscription add", TABLE(ask_subscription_add), BY_LOGIN | BY_HOOK,
     CHANGES | NAME | IF_STOLEN(LISTED), subscription_ask_add)
VERB(ASK_SUBSCRIPTION, "remove", "subscription remove", TABLE(ask_named), BY_LOGIN, CHANGES | NAME | IF_STOLEN(LISTED),
     subscription_ask_remove)
VERB(ASK_SUBSCRIPTION, "rewind", "subscription rewind", TABLE(ask_subscription_rewind), BY_LOGIN,
     CHANGES | NAME | IF_STOLEN(HARMLESS), subscription_ask_rewind)
VERB(ASK_SUBSCRIPTION, "show", "subscription show", TABLE(ask_named), READERS, 0, subscription_ask_show)
VERB(ASK_SUBSCRIPTION, "list", "subscription list", TABLE(ask_subscription_list), BY_LOGIN, 0, subscription_ask_list)
/* Tries out a filter. Reply: ANSWER_OBJECT frames for the newest matches, then [count, examined, matched, withheld by policy or
   label, cursor after which the search began]. */
VERB(ASK_SUBSCRIPTION, "test", "subscription test", TABLE(ask_subscription_test), BY_LOGIN, SHOWS, subscription_ask_test)

#elif !defined NODE_REQUESTS_OBJECTS_H
#define NODE_REQUESTS_OBJECTS_H

#include "gossip/policy/policy_facts.h"
#include "node/control/bodies.h"
#include "node/control/scope.h"
#include "node/formats/filter/filter.h"

/* Requests the values stored after the cursor `after`: those of indicators, or with `all` those of all objects. */
struct ask_held {
    uint64_t after;
    bool all;
};
SCHEMA_FOR(ask_held);

struct ask_blocklist {
    /* the kinds of values wanted: bit n stands for enum observable_kind n; 0: all. `position` is valid only with the same kinds as
       in the request that returned it */
    unsigned kinds;
    /* identifies the state of the list of values to block that the consumer holds, as the last reply returned it; 0: the consumer
       has no values yet */
    uint64_t position;
};
SCHEMA_FOR(ask_blocklist);

/* One change to a block list: a value to block or, if `value` is empty, one to stop blocking. The latter is identified only by
   `key`, because the value itself may have been erased. */
struct blocklist_change {
    /* a number that identifies the value in later changes to the block list; it stays the same for as long as the node keeps its
       store */
    uint64_t key;
    struct observable value;
};
SCHEMA_FOR(blocklist_change);

struct told_blocklist {
    uint64_t count, position;
    /* the request's position was 0 or unknown to this node, so all values were sent; they replace those that the consumer holds */
    bool reset;
    /* the block list changed while it was being sent: the consumer must ask again, from the `position` in this reply, to get those
       changes */
    bool more;
};
SCHEMA_FOR(told_blocklist);

struct ask_listing {
    struct bytes format; /* the name of an export format that has rows */
    unsigned kinds;      /* as in struct ask_blocklist */
    struct bytes filter, subscription;
    bool scored;
    uint64_t stamp; /* of the rows that the client has, if their `until_ms` has not passed; 0: none */
};
SCHEMA_FOR(ask_listing);

/* One value of one object. Of the rows of a value, only the first has its score. */
struct listed_row {
    struct observable value;
    struct bytes pair, id, author, marks;
    enum tlp tlp;
    unsigned print, score; /* enum tlsprint; 0 to 100 */
    uint64_t modified_ms, arrived_ms, valid_until_ms;
};
SCHEMA_FOR(listed_row);

struct told_listed {
    uint64_t stamp;    /* if it is the request's, no rows were sent */
    uint64_t until_ms; /* when time alone may change the rows that were sent; 0: never */
};
SCHEMA_FOR(told_listed);

/* Requests the object with this id; a null `author` means any author. */
struct ask_get {
    struct bytes id;
    struct bytes author;
};
SCHEMA_FOR(ask_get);

/* Requests the objects after a cursor. A null type or author, TLP_NONE and limit 0 mean no restriction. `exit`, the output channel,
   defaults to POLICY_LOCAL. If `filter` and `subscription` are both null, both fields are left out of the encoded request, because
   a node of the first release accepts only both fields or neither. */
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
    unsigned rules;     /* an enum rule_language: only its rules, as far as they may enter a sensor's file; 0: any object */
    struct bytes event; /* a UUID: only the parts of that MISP event, and then the files that they name; empty: any object */
};
SCHEMA_FOR(ask_feed);

/* Requests a page of objects. `versions` selects which versions of an object are wanted, by CONTROL_VERSION_ bits; with 0, all
   versions are returned, and their records do not have these bits set. CONTROL_VERSION_GONE alone requests the last month's
   withdrawals instead, and `after` is then a tombstone's number. Empty `types` or `ids` match all. */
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

/* Asks why object `id` may or may not go to `to`, which names an agency or an output channel (enum policy_exit). */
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

/* Asks which objects a user means by `text`. If `from` is 0, `text` is a whole object id, or a value whose possible readings are in
   `values`. Otherwise `text` is the beginning of an id or of its UUID, and the engine scans one batch of objects for it, starting
   at the cursor `from`. */
struct ask_meant {
    struct bytes text;
    uint64_t from;
    struct schema_list values;
};
SCHEMA_FOR(ask_meant);

/* Lists subscriptions. To continue a listing, set `after` to the last name of the previous reply. */
struct ask_subscription_list {
    struct bytes after;
};
SCHEMA_FOR(ask_subscription_list);

/* Requests a trial run that shows which stored objects the named subscription would match. If `name` is empty, `filter` alone is
   tried. */
struct ask_subscription_test {
    struct bytes name;
    struct bytes filter;
    uint64_t limit;
};
SCHEMA_FOR(ask_subscription_test);

#endif
