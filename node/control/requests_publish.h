/* requests_publish: publishing objects, and recalling them.
   node/control/requests.h explains the notation. */
#ifdef REQUEST

/* Begins a publication on this connection. Reply: one ANSWER_AUDIENCE frame with the recipients, [[name str, nodes uint, why
   str?]...]. nodes is 0 for a group member that is not pinned here and gets nothing. `why` says why we cannot encrypt for an agency
   now; it gets the objects later. */
REQUEST(80, ASK_PUBLISH, "publish", TABLE(ask_publish), BY_LOGIN | BY_FETCH | BY_GUEST | BY_TOKEN | BY_ANALYSTS | BY_API,
        NEEDS(SHARE) | OWN_ROW | DISCLOSES | IF_STOLEN(LISTED), publish_ask)
/* Begins a dry run. It takes the steps of a publication, and nothing is kept. ANSWER_ITEMS has every item (err 0: it would go). */
REQUEST(131, ASK_LINT, "lint", TABLE(ask_publish), BY_LOGIN | BY_ANALYSTS | BY_API, NEEDS(SHARE) | OWN_ROW | IF_STOLEN(HARMLESS),
        publish_ask)
/* Submits items to the open publication. The body has, for each item: u8 CONTROL_ITEM_ flags, u32 length, encoded item
   (gossip/records/item.h). With the flag _REFERS there follow a u32 length and [[id str, inside bool]...]: the ids that the item
   refers to, without its creator and markings. `inside`: the same input file holds that object under no stricter label. A generated
   item refers to the object from which its value was exported. With the flag _ANSWERED there follow a u32 length and a text: the
   user's answers on the meaning of the item's markings, one a line. Reply: ANSWER_ITEMS [told_item...] for items that are refused
   or already published (ERR_EXISTS; with the rule "recalled" the item was recalled and is not published), then the counts [accepted
   uint, known uint, refused uint]. The reply may come before the items are synced to disk. */
REQUEST(81, ASK_ITEMS, "publish items", ANY, BY_LOGIN | BY_FETCH | BY_GUEST | BY_TOKEN | BY_ANALYSTS | BY_API,
        NEEDS(SHARE) | OWN_ROW | DISCLOSES | IF_STOLEN(HARMLESS), publish_items)
/* Ends a publication. Reply, once all accepted items are on disk: [accepted, already known, refused, cursor]. */
REQUEST(82, ASK_COMMIT, "publish commit", TABLE(ask_nothing), BY_LOGIN | BY_FETCH | BY_GUEST | BY_TOKEN | BY_ANALYSTS | BY_API,
        NEEDS(SHARE) | OWN_ROW | DISCLOSES | IF_STOLEN(HARMLESS), publish_commit)
/* Makes the open publication, which names a list, that list's next edition. Send it before the items. ERR_DENIED: the edition looks
   broken, and is not taken. */
REQUEST(166, ASK_EDITION, "edition", TABLE(ask_edition), BY_LOGIN | BY_FETCH, OWN_ROW | IF_STOLEN(HARMLESS), edition_ask)
/* After ASK_COMMIT: ends the objects of the list that the edition does not have. Reply: a document, once they are shown nowhere. */
REQUEST(167, ASK_EDITION_END, "edition end", TABLE(ask_nothing), BY_LOGIN | BY_FETCH, OWN_ROW | CORRECTS | IF_STOLEN(LISTED),
        edition_end_ask)
/* Queues for the named pinned agency the objects that were published for everybody, as far as it lacks them and may have them.
   Reply: [number of objects], once the queue is on disk. */
REQUEST(90, ASK_HISTORY, "history", TABLE(ask_name), BY_LOGIN, DISCLOSES | OWN_ROW | IF_STOLEN(LISTED), owed_ask)

/* Says that this connection looks at objects only to recall them. A restored node then answers its SHOWS requests, also before it
   has caught up. Reply: [1 if it may lack objects of this agency since its restore, or else 0]. After a 1 the connection's recalls
   also cover the versions that arrive later. */
REQUEST(242, ASK_RECALLING, "recalling", TABLE(ask_nothing), BY_LOGIN, 0, recovery_ask_recalling)
/* Recalls objects. Reply: a document, once the RECALL entries are stored and this node no longer shows the objects. */
REQUEST(94, ASK_RECALL, "recall", TABLE(ask_recall), BY_LOGIN | BY_TOKEN | BY_ANALYSTS | BY_API,
        NEEDS(SHARE) | OWN_ROW | CORRECTS | IF_STOLEN(LISTED), recall_ask)
/* Asks which readers have sent receipts for the recall of an object. A blank and a value may follow its id, and stand for the
   recalled objects that had it. Reply: one key-value map. */
REQUEST(95, ASK_RECALL_STATUS, "recall status", TABLE(ask_name), BY_LOGIN, 0, recall_status_ask)
/* The objects in the outbox that match this filter. Reply: several documents {objects: [{id}...]}. */
REQUEST(241, ASK_WAITING, "waiting", TABLE(ask_name), BY_LOGIN, 0, waiting_ask)
/* Lists the objects that this node published after its log forked; with the flag set, publishes them again. Reply: one key-value
   map. */
REQUEST(91, ASK_FORKED, "forked", TABLE(ask_flag), BY_LOGIN, DISCLOSES | OWN_ROW | IF_STOLEN(HARMLESS), forked_ask)

#elif !defined NODE_REQUESTS_PUBLISH_H
#define NODE_REQUESTS_PUBLISH_H

#include "gossip/policy/policy_facts.h"
#include "node/control/bodies.h"
#include "node/control/scope.h"

/* The request that begins a publication. tlp: the label; TLP_NONE: each object keeps its own label. recipients: set expressions
   (gossip/policy/setexpr.h). own_source: where else the agency got the values from, as the user declares; needed only to publish
   values that this node holds under a stricter label. The other fields describe the client for whom the web, live or hook process
   asks; `exit` is 0 if a local user asks. */
struct ask_publish {
    enum tlp tlp;
    bool to_all;
    struct schema_list recipients;
    struct bytes own_source;
    enum policy_exit exit;
    unsigned labels;
    struct bytes who;
    struct scope scope;
    /* The name of the list to which the objects belong; empty: none. A list is kept for this agency alone if the only recipient is
       LIST_SELF. */
    struct bytes list;
    uint64_t valid_for_ms; /* the client has given indicators an end so far ahead; 0: it has not */
    /* A person's answers to two questions: what becomes of those who have the input under a weaker label (CONTROL_RULE_RAISED), and
       whether what was recalled, but not erased, goes all the same (CONTROL_RULE_RECALLED). */
    enum earlier_readers { EARLIER_UNSAID, EARLIER_RECALL, EARLIER_KEEP } earlier;
    bool recalled_too;
};
SCHEMA_FOR(ask_publish);

/* What a first reading of an edition has found. */
struct ask_edition {
    uint64_t count;      /* objects with different ids */
    uint64_t retracted;  /* rows that say themselves that they are no indicator any more */
    uint64_t unreadable; /* other entries that are refused */
    bool cut;            /* the input, or a file of it, could not be read to its end */
    bool certain;        /* the user wants it taken however small it is */
    bool partial;        /* the input is known to lack entries: it only adds, and nothing leaves the list */
};
SCHEMA_FOR(ask_edition);

/* The outcome of publishing one item; `err` is an enum err. */
struct told_item {
    uint64_t index;
    uint64_t err;
    struct bytes rule;
    struct bytes reason;
};
SCHEMA_FOR(told_item);

/* A recall. cause: 1 for a recall or 3 for an erasure (enum recall_cause), optionally plus CONTROL_RECALL_BY_SOURCE or
   CONTROL_RECALL_SINGLE. If `cursors` is not empty, only those stored items are recalled; otherwise every version of
   `ids`. */
struct ask_recall {
    unsigned cause;
    struct bytes reason;
    bool dry_run;
    struct schema_list ids;
    struct schema_list cursors;
    struct bytes kept; /* with CONTROL_RECALL_BY_SOURCE: the id of the kept list whose objects are meant; empty: the agency's own */
};
SCHEMA_FOR(ask_recall);

#endif
