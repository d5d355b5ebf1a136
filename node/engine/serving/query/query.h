/* query: every local reader may see another part of the store. Say B has sent A1 a TLP:GREEN and a TLP:RED report on one
   address. A search by a token that is limited to TLP:GREEN gets the first, and nothing that betrays the second. So every reply
   is made of the blocks in this file.

   This file: the building blocks of replies about objects. */
#ifndef NODE_QUERY_H
#define NODE_QUERY_H

#include "node/access/tokens.h"
#include "node/control/scope.h"
#include "node/engine/holdings/blocking/neverblock.h"
#include "node/engine/holdings/objects/walk.h"
#include "node/engine/serving/query/event_feed.h"
#include "node/engine/serving/query/selection.h"
#include "node/engine/base/runtime/state.h"
#include "node/engine/holdings/blocking/verdicts.h"

struct client;
struct engine;
struct frame;

#define QUERY_CONSOLE_OBJECTS_MAX 200 /* in one reply to the console, which also tells how many there are, or where to go on */

/* The state of an unfinished reply to an ASK_FEED. */
struct feed_state {
    bool active, follow;
    uint64_t tag, after, count, limit;
    enum policy_exit exit; /* the kind of output that the feed is for, which selects the policy's rules */
    unsigned rules;        /* as in struct ask_feed */
    uint64_t withheld;     /* number of objects that were left out of this feed because the policy withholds them */
    struct stops stopped;  /* the values that were left out of this feed because a never-block list contains them */
    enum tlp tlp_max;
    struct selection selection;
    /* before this feed continues, the node must have read what the indicators up to this cursor say about their values, so that the
       feed's verdicts are current; set by verdict_reader_turn */
    uint64_t claims_goal;
    bool going; /* the feed has more to send; otherwise it waits for new objects, or for the scan of ids */
    struct event_feed event;
};

/* The state of an unfinished reply to an ASK_PAGE. */
#define PAGE_TYPES_MAX 32
#define PAGE_IDS_MAX   32
struct page_state {
    bool active;
    bool recalls; /* of the withdrawals, only those are listed that a TAXII client has to hear of */
    uint64_t after, count, limit, looked;
    /* for TAXII: the cursor at which the reply began, and a key that identifies the client and its query; both serve to record
       which objects the client has been shown (node/engine/sharing/siblings/shown.h) */
    uint64_t began, shown_key;
    unsigned labels, versions;
    enum policy_exit exit;               /* the kind of output that the objects are for, which selects the policy's rules */
    char who[TOKENS_NAME_BYTES_MAX + 1]; /* name of the token whose owner requests the objects */
    char types[PAGE_TYPES_MAX][ITEM_TYPE_BYTES_MAX + 1];
    size_t type_count;
    char ids[PAGE_IDS_MAX][ITEM_ID_BYTES_MAX + 1];
    size_t id_count;
    struct scope scope;
    struct found hits; /* of `ids` */
    struct buf out;    /* the body of the next ANSWER_PAGE frame, which carries objects to the client, while it is being built */
    uint64_t bytes;    /* bytes sent so far in this reply */
    /* this reply waits until the node has read the stored indicators up to this cursor, because they may cancel other reports and
       so change verdicts; set by verdict_reader_turn */
    uint64_t claims_goal;
};

/* The unfinished replies of one connection to the control socket. */
struct query_client {
    struct feed_state feed;
    struct page_state page;
};
CLIENT_STATE(query_client);

/* Writes the body of FRAME_ANSWER_OBJECT, including other agencies' feedback on the object. The author's reliability in that body
   is estimated only from objects that the reader may see (sources_level). */
void query_object_counted(const struct sight *sight, struct buf *body, const struct object_view *view);
/* Does the item really contain the value that was searched for? A hit in the index needs this check, because the index contains
   only hashes. A network also matches the addresses in it. */
bool query_item_has(const struct item *item, struct observable asked);

/* Sends ANSWER_OBJECT with that body, and returns its size. */
size_t query_counted_answer(const struct sight *sight, struct client *client, uint64_t tag, const struct object_view *view);
/* Sends ANSWER_OBJECT in the format of a feed, which has millions of objects and so no feedback. */
void query_object_answer(struct engine *engine, struct client *client, uint64_t tag, const struct object_view *view);
void query_feed_pump(struct engine *engine, struct client *client);
void query_feed_end(struct engine *engine, struct client *client); /* ends the client's feed, and records it in the ledger */
void query_page_pump(struct engine *engine, struct client *client);
void query_page_end(struct client *client);
void query_left(struct engine *engine, struct client *client);

/* verdict_ask.c: adds the reports of a text that may be read as any of these values. */
void verdict_of_readings(struct verdict_reader *reader, const struct observable *values, size_t count, struct value_verdict *out);
/* Then completes the verdict by what covers the value. `out` gets the cover that decides; its kind is 0 if none does. */
struct cover {
    struct observable value;
    uint8_t room[ITEM_VALUE_BYTES_MAX];
};
void verdict_of_covers(struct verdict_reader *reader, struct observable value, struct value_verdict *verdict, struct cover *out);

/* texts.c: runs one step of a full-text search (node/engine/base/ledger/ledger_scan.h). Sends the matching objects, then the step's
   counts. */
enum err query_texts(struct engine *engine, struct client *client, const struct frame *frame, struct bytes question, bool folds);

#endif
