/* makeup: compares what each reader should have with what it was sent, and works off the difference. ../README.md explains it.

   Each round does the first of these that has work, so that what takes something away goes before what gives:
     1. rosters: a reader whose pin, keys or nodes have changed is told its groups and agreements again (makeup.c);
     2. review: the agency's new objects end the older versions that they narrow, and are filed as history (makeup_review.c);
     3. objects: what a reader may lack is queued for it (makeup_objects.c), compared node by node and sent (owed/owed.h).

   Meta keys: "secret/made-up/NUMBER", a struct makeup_reader. "reviewed": the cursor from which the review resumes at a start,
   and `retired` below. */
#ifndef NODE_MAKEUP_H
#define NODE_MAKEUP_H

#include "node/base/spans.h"
#include "node/engine/base/memory/address.h"
#include "node/engine/base/runtime/module.h"
#include "node/engine/base/runtime/records.h"
#include "node/engine/base/runtime/state.h"

struct block_body;
struct entry;

/* The state in which a reader was last made up for. */
struct makeup_reader {
    uint8_t agency_id[AGENCY_ID_BYTES];
    uint64_t terms;       /* a hash of its nodes that could be sealed to; 0: there were none */
    uint64_t unpinned_ms; /* since when it is not pinned; 0: it is, and has been made up for */
    /* Its nodes that are left out because their keys have lapsed or not come yet: for each, its id and since when (8 bytes). */
    struct bytes lapsed;
    size_t nodes; /* in its chain, to which new ones are appended */
    bool first;   /* it has never been pinned before, and is yet to get the history of its groups */
};
SCHEMA_FOR(makeup_reader);

/* A node that has become one that can be sealed to. Publications that had chosen their readers by then still leave it out. They
   end with the process, so this is in memory only. */
struct makeup_return {
    uint8_t agency_id[AGENCY_ID_BYTES], node_id[NODE_ID_BYTES];
    uint64_t since_ms;
    uint64_t number; /* publisher->returns, with this one */
};

struct makeup {
    struct makeup_return *returns; /* the last of each node */
    size_t return_count, return_capacity;
    struct records readers;
    bool any_first;
    uint64_t history_floor; /* the first cursor of the release that gives history at a first pin; an upgrade discloses nothing */
    uint64_t changes;       /* the engine's counters of changed facts and recipients at the last comparison, added up */
    uint64_t terms;         /* a hash of all readers' terms at the last complete comparison */
    uint64_t look_ms;       /* monotonic time of the next comparison; keys lapse and return without an event */
    /* Publications up to this outbox record and this log entry chose their recipients before the last change. */
    uint64_t outbox_end, log_end;
    struct spans unreviewed; /* cursors */
    struct spans undecided;  /* reviewed again when more facts have come */
    uint64_t retry_ms;       /* or at this monotonic time, if some of them could not be read; else 0 */
    uint64_t reviewed;       /* as stored */
    uint64_t retired;        /* a bit for each own node whose objects this node serves in its place */
};
MODULE_STATE(makeup);

enum err makeup_load(struct engine *engine);
void makeup_free(struct engine *engine);
void makeup_work(struct engine *engine);
/* A node says that it has missed blocks since `since_ms`. It counts as away since the first expired one that was sealed to it. */
enum err makeup_asked(struct engine *engine, struct store_batch *batch, const uint8_t agency_id[static AGENCY_ID_BYTES],
                      const uint8_t node_id[static NODE_ID_BYTES], uint64_t since_ms);

/* --- makeup_review.c --- */
enum err makeup_review_load(struct engine *engine);
void makeup_arrived(struct engine *engine, struct store_batch *batch, const struct arrived *object);
/* Call when a block's address has come; makeup_learned, for the facts of sent.h. */
memory_handler makeup_addressed, makeup_learned;
/* Has the blocks reviewed that own nodes published which were revoked since the last call. */
void makeup_retired(struct engine *engine);
/* Reviews some pages. True: all that are on disk have been reviewed. */
bool makeup_review(struct engine *engine);

/* --- makeup_objects.c --- */
/* Queues the history of their groups for the new members that are pinned here. The others stay new until they are. If this
   agency was removed from a group, tells the operator what the group did not get. */
void makeup_groups(struct engine *engine);
/* Queues for a member that was not pinned what its groups with a history got meanwhile. */
void makeup_first_pin(struct engine *engine, struct store_batch *batch, const uint8_t agency_id[static AGENCY_ID_BYTES]);
/* Take over what a retired node had to do with a page, and with a group's objects in it. */
void makeup_page_adopt(struct engine *engine, struct store_batch *batch, const struct page_head *head,
                       const struct address *address);
void makeup_history_adopt(struct engine *engine, struct store_batch *batch, const uint8_t group_id[static HASH_BYTES],
                          const struct page_head *head, struct bytes withheld, struct span run);
/* Queues what users had published again at a retired node, and it had not sent yet. */
enum err makeup_queue_adopt(struct engine *engine, struct store_batch *batch, const uint8_t node_id[static NODE_ID_BYTES]);
/* Visits the blocks of one of the agency's nodes since this time, the last first, without those that were replaced. False: some of
   its valid entries are not here, or cannot be read. */
typedef void makeup_visit(void *context, const struct entry *entry, const struct block_body *body);
bool makeup_blocks(struct engine *engine, const struct agency_node *node, uint64_t since_ms, makeup_visit *visit, void *context);
/* For a node that was last online at `since_ms`, and whose keys have lapsed since: queues what went to its agency without it, and
   what it can no longer fetch, recalls in a lost node's place among it. A null `node_id`: the latter alone, for all its nodes. */
void makeup_returned(struct engine *engine, struct store_batch *batch, const struct agency *agency, const uint8_t *node_id,
                     uint64_t since_ms);
/* Like makeup_returned, for a node that could not be sealed to until now. It also gets what publications that are under way go on
   to write: call makeup_block_stored when an own block is on disk, with the `returns` of its publication. */
void makeup_reachable(struct engine *engine, struct store_batch *batch, const struct agency *agency,
                      const uint8_t node_id[static NODE_ID_BYTES], uint64_t since_ms);
void makeup_block_stored(struct engine *engine, uint64_t seq, uint64_t returns);
/* After a recall in an own block: queues its remaining objects for each reader whose nodes differ in the replacement. */
void makeup_recalled(struct engine *engine, struct store_batch *batch, const uint8_t *node_id, const struct recall *recall);
/* Queues what a reader that was unpinned at `unpinned_ms` can no longer fetch. */
enum err makeup_repinned(struct engine *engine, struct store_batch *batch, const struct agency *agency, uint64_t unpinned_ms);
void makeup_matters(struct engine *engine, const struct matter_visitor *visitor);

#endif
