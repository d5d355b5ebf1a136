/* recall_rows: what the store knows of recalled blocks, and where the items of a block stand; by that, whether an object may still be shown. */
#ifndef NODE_RECALL_ROWS_H
#define NODE_RECALL_ROWS_H

#include "gossip/recall.h"
#include "node/engine/objects/recall_text.h"
#include "node/engine/ownlog/epochs.h"
#include "node/store/store.h"
#include "node/engine/runtime/state.h"

struct engine;

#define RECALL_META_BYTES 64

/* What is known of a recalled block: the value of "recall/NODE/BLOCK". */
struct recall_row {
    enum recall_state state;
    uint64_t by;                                /* number of the RECALL entry */
    uint64_t noted_ms, withdrawn_ms, erased_ms; /* of one that waits for its date: withdrawn_ms says that its payload is gone */
    uint64_t count;                             /* items that were held */
    enum ours reader;                           /* does the author wait for our receipts? */
    uint8_t agency_id[AGENCY_ID_BYTES];
    struct recall recall;
};

enum err recall_row_read(struct recall_row *out, struct bytes value) MUST_USE; /* ERR_CORRUPT */
enum err recall_row_get(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t block,
                        struct recall_row *out) MUST_USE;
void recall_row_put(struct store_batch *batch, const uint8_t node_id[static NODE_ID_BYTES], uint64_t block,
                    const struct recall_row *row);
/* "PREFIX/NODE/BLOCK": the name under which the store keeps what belongs to a block. */
void recall_meta_name(char out[static RECALL_META_BYTES], const char *prefix, const uint8_t *node_id, uint64_t block);
/* The ids of the nodes that an own block was sealed to, one after the other. ERR_NOT_FOUND and what the store says. */
enum err recall_block_readers(struct engine *engine, uint64_t block, struct buf *out) MUST_USE;

/* Where the items of a block stand: in pages of its own, or in those of the block that it replaces. */
struct recall_place {
    uint64_t holder; /* the block whose pages they are */
    uint64_t cursor; /* of the holder's first item */
    uint32_t items;  /* of the holder */
    bool own;        /* item i of the block is item i of the holder; otherwise item i + 1 is item map[i] */
    uint16_t map[BLOCK_ITEMS_MAX];
    uint32_t map_count;
};
bool recall_place_find(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t block,
                       struct recall_place *out);
/* The next page of the holder, from *cursor on, which moves behind it. One that is damaged comes without its items. */
bool recall_page_next(struct engine *engine, const struct recall_place *place, uint64_t *cursor, struct page *page);
/* Item `index` of the block, as an item of the holder; false: it is none of them (a notice, or beyond the end). */
bool recall_place_of(const struct recall_place *place, uint32_t index, uint32_t *held);

/* Was the object withdrawn with its node, which was revoked before it wrote this entry? */
bool revocation_hides(const struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq);
/* Of an object that `via` handed on: may `via` do that, by the rules of the object's group? */
bool reshare_admitted(const struct engine *engine, const uint8_t via[static AGENCY_ID_BYTES], const struct item *original);
/* Did the author recall item `index` of this block, or of one that replaced it? */
bool reshare_was_recalled(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq, uint32_t index);

/* A revoked node, and the last of its entries that counts. */
struct tombstone_cut_known {
    uint8_t node_id[NODE_ID_BYTES];
    uint64_t after;
    uint64_t since_ms; /* 0: nothing after it counts; else an ops key alone said so, and only entries from then on are hidden */
};
/* All that consumers were told of. */
struct node_cuts {
    struct tombstone_cut_known *list;
    size_t count;
};
MODULE_STATE(node_cuts);
/* Is this entry past the cut of its node? gossip_retracted, and it stays so when the agency is no longer pinned: then nobody else knows. */
bool revocation_doubts(const struct engine *engine, const struct tombstone_cut_known *cut, uint64_t seq); /* is it recent? */
bool revocation_hides(const struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq);

#endif
