/* query: what answers about objects are made of. */
#ifndef NODE_QUERY_H
#define NODE_QUERY_H

#include "node/access/tokens.h"
#include "node/control/scope.h"
#include "node/engine/blocking/neverblock.h"
#include "node/engine/objects/object.h"
#include "node/engine/query/selection.h"
#include "node/engine/runtime/state.h"

struct client;
struct engine;
struct frame;

/* The rest of the answer to an ASK_FEED. */
struct feed_state {
    bool active, follow;
    uint64_t tag, after, count, limit;
    enum policy_exit exit; /* by which it leaves */
    uint64_t withheld;     /* what the policy kept back */
    struct stops stopped;  /* values, by the never-block list */
    enum tlp tlp_max;
    char type[ITEM_TYPE_BYTES_MAX + 1];
    bool from_set;
    uint8_t from[AGENCY_ID_BYTES];
    struct selection selection;
    bool going; /* its turn was over before anything had to be waited for */
};

/* The rest of the answer to an ASK_PAGE. */
#define PAGE_TYPES_MAX 32
#define PAGE_IDS_MAX   32
struct page_state {
    bool active;
    uint64_t after, count, limit, looked;
    uint64_t from;             /* all behind it was looked at */
    uint64_t began, shown_key; /* TAXII: node/engine/sharing/shown.h */
    unsigned labels, versions;
    enum policy_exit exit;               /* what the policy is asked about */
    char who[TOKENS_NAME_BYTES_MAX + 1]; /* whose token */
    char types[PAGE_TYPES_MAX][ITEM_TYPE_BYTES_MAX + 1];
    size_t type_count;
    char ids[PAGE_IDS_MAX][ITEM_ID_BYTES_MAX + 1];
    size_t id_count;
    struct scope scope;
    uint64_t *hits; /* cursors of these ids, rising, and how many */
    size_t hit_count;
    struct buf out;  /* ANSWER_PAGE under construction */
    struct buf copy; /* of the page that is looked at: the cache may lose it */
    uint64_t bytes;  /* answered so far */
};

/* Of one connection. */
struct query_client {
    struct feed_state feed;
    struct page_state page;
};
CLIENT_STATE(query_client);

/* The body of FRAME_ANSWER_OBJECT. `counted`: with what others said of it, which takes longer. */
void query_object_body(struct engine *engine, struct buf *body, const struct object_view *view, bool counted);
/* The index knows hashes: the item itself is what counts. An address is had by the networks around it, too. */
bool query_item_has(const struct item *item, struct observable asked);

/* ANSWER_OBJECT, as a feed has it. */
void query_object_answer(struct engine *engine, struct client *client, uint64_t tag, const struct object_view *view);
void query_feed_pump(struct engine *engine, struct client *client);
void query_feed_end(struct engine *engine, struct client *client); /* the client has it all */
void query_page_pump(struct engine *engine, struct client *client);
void query_page_end(struct client *client);
void query_left(struct engine *engine, struct client *client);

/* texts.c: a turn of a search that reads texts (node/engine/ledger/ledger_scan.h). ANSWER_OBJECT... DONE, with the counts of a turn. */
enum err query_texts(struct engine *engine, struct client *client, const struct frame *frame, struct bytes question) MUST_USE;

#endif
