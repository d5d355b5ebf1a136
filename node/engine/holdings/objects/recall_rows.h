/* recall_rows: the store's records of recalled blocks, and the location of a block's items. These decide whether an object may
   still be shown. */
#ifndef NODE_RECALL_ROWS_H
#define NODE_RECALL_ROWS_H

#include "gossip/records/recall.h"
#include "node/engine/holdings/objects/recall_text.h"
#include "node/engine/base/owed/owed_terms.h"
#include "node/engine/base/ownlog/epochs.h"
#include "node/store/store.h"
#include "node/engine/base/runtime/state.h"
#include "node/engine/base/memory/copied.h"

struct engine;

/* The record of a recalled block: the value of "recall/NODE/BLOCK". */
struct recall_row {
    enum recall_state state;
    uint64_t by; /* sequence number of the RECALL entry in the author's log */
    /* Three times in a recall: when it was recorded (noted_ms), when the objects were removed (withdrawn_ms), and when they were
       erased from all files (erased_ms). While a recall that is dated in the future still waits, withdrawn_ms means only that the
       block's payload is gone. */
    uint64_t noted_ms, withdrawn_ms, erased_ms;
    uint64_t count;   /* number of recalled items that this node had stored */
    enum ours reader; /* whether this node is a reader of the recalled block, and so owes the author receipts for the recall */
    uint8_t agency_id[AGENCY_ID_BYTES];
    struct recall recall;
};

/* Decodes the stored record of a recalled block. ERR_CORRUPT: it is malformed. */
enum err recall_row_read(struct recall_row *out, struct bytes value);
enum err recall_row_get(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t block, struct recall_row *out);
/* For callers that change something by the answer: halts the node if the row is unreadable (runtime/rows.h). */
bool recall_row_find(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t block, struct recall_row *out);
void recall_row_put(struct store_batch *batch, const uint8_t node_id[static NODE_ID_BYTES], uint64_t block,
                    const struct recall_row *row);
/* A recall in a lost node's name has no such record while this node awaits the block, or only relays it: the payload stays. Its
   items are noted all the same, for their shares. `out` marks nothing if there are none, or after an error. */
enum err recall_unheld_get(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t block, struct recall *out);
void recall_unheld_put(struct engine *engine, struct store_batch *batch, const uint8_t node_id[static NODE_ID_BYTES],
                       const struct recall *recall);
/* Gets the concatenated ids of the nodes that a block of this node was encrypted for. Fails with ERR_NOT_FOUND or a store error. */
enum err recall_block_readers(struct engine *engine, uint64_t block, struct buf *out);

/* Where a block's items are stored: in its own pages or, if the block republishes what was left of a partly recalled block, in the
   pages of that earlier block. */
struct recall_place {
    /* number of the block in whose store pages the items are kept: the block that was looked up, or an earlier block from which it
       republished them */
    uint64_t holder;
    uint64_t cursor; /* store position of the first item of the block whose pages contain the items (`holder`) */
    /* number of items in the block `holder`, the block in whose pages the items are stored; that is an earlier block if they were
       republished */
    uint32_t items;
    /* true: this block's items are stored in its own pages. False: the block republishes items that are stored in the pages of the
       earlier block `holder`; its item i + 1 is then item map[i] of that block */
    bool own;
    uint16_t map[BLOCK_ITEMS_MAX];
    uint32_t map_count;
};
bool recall_place_find(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t block,
                       struct recall_place *out);
/* Reads the next store page of the block that contains the items (place->holder), from *cursor on, and moves *cursor past that
   page. A damaged page is returned without its items. */
bool recall_page_next(struct engine *engine, const struct recall_place *place, uint64_t *cursor, struct page *page);
/* Finds where item `index` of a block is stored. A republished item stays in the pages of an earlier block, place->holder; *held
   gets the item's index in that block. False: the item is a recall notice, or `index` is out of range. */
bool recall_place_of(const struct recall_place *place, uint32_t index, uint32_t *held);
/* Queues the items of one of the agency's blocks for a reader, without those that `recall` marks unless it is null. `flags` are
   those of owed/owed.h. */
void recall_remains_owe(struct engine *engine, struct store_batch *batch, const struct recall_place *place,
                        const struct recall *recall, const uint8_t *agency_id, enum owed_reason reason);
/* May `via` pass this object of a group on without a permission: as a hidden group's admin, or because it is a comment for the
   readers of an object by `via`? */
bool reshare_admitted(const struct engine *engine, const uint8_t via[static AGENCY_ID_BYTES], const struct item *original);
/* The block in which the items of this one were first published: itself, unless it is a replacement. `index` follows an
   item there, and may be null. */
uint64_t recall_first_block(const struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq,
                            uint32_t *index);
/* This node may have another node's item only from a replacement. The agency's facts name its first place. */
struct item_place recall_first_place(const struct engine *engine, struct item_place place);
/* Follows an item through the replacements of its block. False: it was recalled from the place that is returned. */
bool recall_item_follow(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t *seq, uint32_t *index);
/* Did the author recall item `index` of this block? Also follows the item into later blocks, in which it was republished after
   other items of its block were recalled. */
bool reshare_was_recalled(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq, uint32_t index);

/* A revoked node, and the last entry of its log that is still valid. */
struct tombstone_cut_known {
    uint8_t node_id[NODE_ID_BYTES];
    uint64_t after;
    /* Limits which entries after the revoked node's last valid one are hidden. 0: all of them. Otherwise the node was revoked only
       with the agency's ops key, and just the entries dated from this time on are hidden. */
    uint64_t since_ms;
};
/* All node revocations that were reported to consumers such as feeds and hooks. */
struct node_cuts {
    struct tombstone_cut_known *list;
    size_t count;
};
MODULE_STATE(node_cuts);

/* Does this log entry come after the last valid entry of a revoked node? Unlike gossip_retracted, this stays true after the agency
   is unpinned, when no other record of the revocation remains. */
bool revocation_hides(const struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq);
/* Is log entry `seq` of a revoked node dated cut->since_ms or later, the time from which the revocation hides that node's
   entries? */
bool revocation_doubts(const struct engine *engine, const struct tombstone_cut_known *cut, uint64_t seq);

#endif
