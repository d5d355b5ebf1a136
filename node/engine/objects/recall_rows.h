/* recall_rows: the store's records of recalled blocks, and the location of a block's items. These decide whether an object may
   still be shown. */
#ifndef NODE_RECALL_ROWS_H
#define NODE_RECALL_ROWS_H

#include "gossip/records/recall.h"
#include "node/engine/objects/recall_text.h"
#include "node/engine/ownlog/epochs.h"
#include "node/store/store.h"
#include "node/engine/runtime/state.h"

struct engine;

#define RECALL_META_BYTES 64

/* The record of a recalled block: the value of "recall/NODE/BLOCK". */
struct recall_row {
    enum recall_state state;
    uint64_t by; /* number of the RECALL entry */
    /* For a recall that waits for its date, withdrawn_ms means that the payload is gone. */
    uint64_t noted_ms, withdrawn_ms, erased_ms;
    uint64_t count;   /* items that were held */
    enum ours reader; /* does the author wait for our receipts? */
    uint8_t agency_id[AGENCY_ID_BYTES];
    struct recall recall;
};

enum err recall_row_read(struct recall_row *out, struct bytes value) MUST_USE; /* ERR_CORRUPT */
enum err recall_row_get(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t block,
                        struct recall_row *out) MUST_USE;
void recall_row_put(struct store_batch *batch, const uint8_t node_id[static NODE_ID_BYTES], uint64_t block,
                    const struct recall_row *row);
/* The meta key for data that belongs to a block: `prefix` (node/store/keys.h), then NODE/BLOCK. */
void recall_meta_name(char out[static RECALL_META_BYTES], const char *prefix, const uint8_t *node_id, uint64_t block);
/* The concatenated ids of the nodes that an own block was sealed to. ERR_NOT_FOUND, and the store's errors. */
enum err recall_block_readers(struct engine *engine, uint64_t block, struct buf *out) MUST_USE;

/* The location of a block's items: its own pages, or the pages of the block that it replaces. */
struct recall_place {
    uint64_t holder; /* the block that owns the pages */
    uint64_t cursor; /* cursor of the first item of the block that owns the pages */
    uint32_t items;  /* number of items in the block that owns the pages */
    bool own;        /* item i of the block is item i of the holder; otherwise item i + 1 is item map[i] */
    uint16_t map[BLOCK_ITEMS_MAX];
    uint32_t map_count;
};
bool recall_place_find(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t block,
                       struct recall_place *out);
/* Reads the holder's next page from *cursor on, and moves *cursor past the page. A damaged page is returned without its items. */
bool recall_page_next(struct engine *engine, const struct recall_place *place, uint64_t *cursor, struct page *page);
/* Maps item `index` of the block to an item of the holder; false: there is none (a notice, or beyond the end). */
bool recall_place_of(const struct recall_place *place, uint32_t index, uint32_t *held);
/* May `via` pass this object on, by the rules of the object's group? */
bool reshare_admitted(const struct engine *engine, const uint8_t via[static AGENCY_ID_BYTES], const struct item *original);
/* Did the author recall item `index` of this block, or of one that replaced it? */
bool reshare_was_recalled(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq, uint32_t index);

/* A revoked node, and the last of its entries that counts. */
struct tombstone_cut_known {
    uint8_t node_id[NODE_ID_BYTES];
    uint64_t after;
    /* 0: no later entry counts; else only an ops key revoked the node, and only entries dated from this time on are hidden. */
    uint64_t since_ms;
};
/* All cuts that were reported to consumers. */
struct node_cuts {
    struct tombstone_cut_known *list;
    size_t count;
};
MODULE_STATE(node_cuts);

/* Is this entry past the cut of its node? Like gossip_retracted, but it stays true after the agency is unpinned,
   when no other record of the cut remains. */
bool revocation_hides(const struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq);
/* Is the entry dated since_ms or later? */
bool revocation_doubts(const struct engine *engine, const struct tombstone_cut_known *cut, uint64_t seq);

#endif
