/* reader: a partner's objects arrive encrypted, and the engine has no key to open their epoch. Searches need them in clear and
   indexed. This folder turns what the core has accepted into pages.

   Say A1 publishes a block for agency B. B1's core accepts the entry, which reader_entries stores. When the payload comes,
   reader_payload asks the key process for the epoch's secret, and the payload waits (ownlog/epochs.h). reader_pages then writes its
   items and their index in one batch, and the modules hear that they arrived. If B1 cannot read the block, unread.h remembers it,
   so that A is told. The core learns by a ticket that the batch is on disk. It reads stored entries through load.h, and gets its
   logs at a start from logs.h. tallies.h and concerns.h count arrivals for the console. */
#ifndef NODE_READER_H
#define NODE_READER_H

#include "gossip/core/action.h"
#include "gossip/records/entry.h"
#include "node/engine/base/ownlog/epochs.h"
#include "node/engine/sharing/ingest/unread.h"
#include "node/store/store.h"
#include "node/engine/base/runtime/state.h"

struct engine;

#define READER_HELD_MAX 1024
/* payloads of one agency that wait for their epochs; further payloads are requested again */
#define READER_HELD_EACH       256
#define READER_HELD_BYTES_EACH (8 * 1024 * 1024)
/* A payload that waits for its epoch. */
struct held {
    uint64_t ticket;
    uint8_t agency_id[AGENCY_ID_BYTES];
    uint8_t node_id[NODE_ID_BYTES];
    uint64_t seq;
    struct block_body body;
    struct buf payload;
};
struct reader {
    struct held *held;
    uint64_t changes; /* engine->recipients_changes when `held` was last compared with the pins */
    size_t held_count, held_capacity;
    struct block *block;
    struct unread unread;
};
MODULE_STATE(reader);

enum err reader_init(struct engine *engine) MUST_USE;
void reader_free(struct engine *engine);
void reader_entries(struct engine *engine, struct store_batch *batch, struct bytes entries, uint64_t ticket);
void reader_payload(struct engine *engine, const struct action *action);
/* Reports to the core that a payload cannot be accepted now. Ticket 0: reports instead that unreadable blocks arrived. */
void reader_refused(struct engine *engine, uint64_t ticket);
/* The key process has replied about an epoch: the payloads that waited for the epoch are stored. */
void reader_released(struct engine *engine, const struct epoch *epoch);
/* Reads a payload that was only relayed until its author sent the epoch's secret (reread.c). False: there is nothing to read. */
bool reader_again(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq, const struct block_body *body);
/* Another branch of this log is arriving. Payloads from `seq` on that wait for their epochs are requested again if they are still
   wanted. */
void reader_truncate(struct engine *engine, const uint8_t *node_id, uint64_t seq);
/* Drops the waiting payloads of agencies that were unpinned. After a new pin they arrive again, and would be stored twice. */
void reader_work(struct engine *engine);
void reader_count_load(struct engine *engine); /* once the store is open */
/* Adds one page and its terms to a batch, and tells the modules. `page` has all but `added_us`, which is set from `now_ms`. */
enum err reader_page(struct engine *engine, struct store_batch *batch, struct page_head *page, uint64_t now_ms, struct bytes packed,
                     struct bytes plain) MUST_USE;
/* Adds the pages and terms of an opened or closed block to a batch. `head` gives author, seq, expiry; cursors are assigned here. */
enum err reader_pages(struct engine *engine, struct store_batch *batch, const struct page_head *head,
                      const struct block *block) MUST_USE;
void reader_reread(struct engine *engine); /* reads the blocks whose secrets have come late (reread.c) */

#endif
