/* requests_publish: publishing objects, and recalling them.
   node/control/requests.h explains the notation. */
#ifdef REQUEST

/* Opens the connection's publication.
   ANSWER_AUDIENCE [[name str, nodes uint, why str?]...], DONE []. No nodes: a group member that is not pinned here and gets
   nothing. With `why`: nothing can be sealed to that agency now, and it gets the objects later. */
REQUEST(80, ASK_PUBLISH, "publish", TABLE(ask_publish), BY_LOGIN | BY_TOKEN, 0, publish_ask)
/* Opens a dry run: ANSWER_ITEMS reports the decision on each item (err 0: it may go), and nothing is published. */
REQUEST(131, ASK_LINT, "lint", TABLE(ask_publish), BY_LOGIN, 0, publish_ask)
/* The body has, for each item: u8 CONTROL_ITEM_ flags, u32 length, encoded item (gossip/records/item.h).
   With _REFERS: u32 length and [[id str, inside bool]...], the ids that the item refers to, without its creator and markings.
   `inside`: the same input holds that object under no stricter label. A generated item refers to the object from which its value
   was exported. With _ANSWERED: u32 length and a text, the user's answers on the meaning of the item's markings, one a line.
   ANSWER_ITEMS [told_item...] for items that are refused or known (ERR_EXISTS; with the rule "recalled" the item was recalled and
   is not published), then DONE [accepted uint, known uint, refused uint], possibly before the sync. */
REQUEST(81, ASK_ITEMS, "publish items", ANY, BY_LOGIN | BY_TOKEN, 0, publish_items)
/* DONE [accepted uint, known uint, refused uint, cursor uint], after all accepted items are synced. */
REQUEST(82, ASK_COMMIT, "publish commit", TABLE(ask_nothing), BY_LOGIN | BY_TOKEN, 0, publish_commit)
/* A pinned agency is to get the objects published for everybody, as far as it lacks them and may have them. DONE [objects uint]
   once that is on disk. */
REQUEST(90, ASK_HISTORY, "history", TABLE(ask_name), BY_LOGIN, 0, owed_ask)

/* document, once the RECALL entries are stored and this node no longer shows the objects. */
REQUEST(94, ASK_RECALL, "recall", TABLE(ask_recall), BY_LOGIN | BY_TOKEN, 0, recall_ask)
REQUEST(95, ASK_RECALL_STATUS, "recall status", TABLE(ask_name), BY_LOGIN, 0, recall_status_ask) /* document */
REQUEST(91, ASK_FORKED, "forked", TABLE(ask_flag), BY_LOGIN, 0, forked_ask)                      /* document */

#elif !defined NODE_REQUESTS_PUBLISH_H
#define NODE_REQUESTS_PUBLISH_H

#include "gossip/policy/policy_facts.h"
#include "node/control/bodies.h"
#include "node/control/scope.h"

/* tlp TLP_NONE: each object's own label. Recipients are expressions (gossip/policy/setexpr.h). own_source: the user's statement on
   the source of values that this node holds under a stricter label; empty: none. The other fields describe the user of an outer
   process; exit 0: a local login asks. */
struct ask_publish {
    enum tlp tlp;
    bool to_all;
    struct schema_list recipients;
    struct bytes own_source;
    enum policy_exit exit;
    unsigned labels;
    struct bytes who;
    struct scope scope;
};
SCHEMA_FOR(ask_publish);

/* The outcome for one item; err: enum err. */
struct told_item {
    uint64_t index;
    uint64_t err;
    struct bytes rule;
    struct bytes reason;
};
SCHEMA_FOR(told_item);

/* cause: 1 recall or 3 erasure (enum recall_cause), plus CONTROL_RECALL_BY_SOURCE. With cursors only those items are recalled,
   otherwise every version. */
struct ask_recall {
    unsigned cause;
    struct bytes reason;
    bool dry_run;
    struct schema_list ids;
    struct schema_list cursors;
};
SCHEMA_FOR(ask_recall);

#endif
