/* recalled: what this agency has recalled, as facts of its memory, so that all of its nodes report alike. An object stands under a
   *mark*, a hash of its id under a key of the agency (objects/ends.h). gossip/AGENCY.md 6.2 */
#ifndef NODE_RECALLED_H
#define NODE_RECALLED_H

#include "node/engine/base/memory/fact_kinds.h"
#include "node/control/secrecy.h"
#include "node/engine/base/memory/sent.h"
#include "node/engine/holdings/objects/recall_text.h"
#include "node/engine/base/memory/copied.h"

struct item;
struct page_head;

/* A block of one of this agency's nodes. */
struct own_block {
    uint8_t node_id[NODE_ID_BYTES];
    uint64_t seq;
};

struct own_recall {
    uint32_t round; /* counts earlier recalls of the block: that of a lost node has no replacement, and may be recalled again */
    uint64_t time_ms;
    uint8_t by[NODE_ID_BYTES]; /* the node that made the recall: the block's own, unless that is lost */
    uint64_t by_seq;           /* the place of the recall in that node's log */
    struct sent_audience told; /* the nodes that were told of a recall for a lost node; count 0: the block's readers */
    struct secrecy source;     /* of the recalled objects, and of those that the reason may mention */
    bool named;                /* it names objects; a recall that only takes expired ones out of a block does not */
    struct bytes reason;
};
SCHEMA_FOR(own_recall);

uint64_t recalled_mark(struct engine *engine, struct store_batch *batch, struct bytes id);
/* Records that this node recalls objects from the block now. `marks` has 8 bytes for each. The reason for an erasure is not
   kept, since it may name the person. */
void recalled_note(struct engine *engine, struct store_batch *batch, struct own_block block, enum recall_cause cause,
                   struct bytes reason, struct secrecy source, struct bytes marks);
/* Until when its readers keep the object unless it is recalled. They keep it longer than its block's payload. */
uint64_t recalled_needed_until(const struct item *item);
/* Records that the item of another node, or its copy of the item, has to be recalled. */
void recalled_item_ended(struct engine *engine, struct store_batch *batch, const struct item_place *place, const struct item *item);
/* Call for each item that a recall or an erasure removes from its page. */
void recalled_item_removed(struct engine *engine, struct store_batch *batch, const struct page_head *head, uint32_t index,
                           const struct item *item);

/* Gets a block's recall. If its maker has not told of it, it has what the log says, and the strictest secrecy. `text`, which the
   caller frees, holds the reason. ERR_NOT_FOUND: no recall of the block is known. */
enum err recalled_get(struct engine *engine, struct own_block block, struct own_recall *out, struct buf *text);
/* ERR_NOT_FOUND: the memory has no fact of the block's recall. */
enum err recalled_known(const struct engine *engine, struct own_block block);
/* Visits all recalls, by node and block, until `visit` returns false. */
typedef bool recalled_visit(void *context, struct own_block block, const struct own_recall *recalled);
enum err recalled_each(const struct engine *engine, recalled_visit *visit, void *context);
bool recalled_of_fact(const struct memory_fact *fact, struct own_block *block, struct own_recall *out);

/* Visits every object that was recalled, with each block from which it was. */
typedef void recalled_object_visit(void *context, uint64_t mark, struct own_block block);
enum err recalled_objects_each(const struct engine *engine, recalled_object_visit *visit, void *context);

/* All that is known of one object's recall. Zero-initialise. */
struct object_recall {
    struct recalled_from {
        struct own_block block;
        uint64_t time_ms;
        struct secrecy source;
        struct buf reason;
    } * blocks;
    size_t count, capacity;
    uint8_t awaited[AGENCY_NODES_MAX][NODE_ID_BYTES]; /* own nodes with an ended version that nobody has recalled yet */
    size_t awaited_count;
};
enum err object_recall_get(struct engine *engine, struct bytes id, struct object_recall *out);
void object_recall_await(struct object_recall *recall, const uint8_t node_id[static NODE_ID_BYTES]);
void object_recall_free(struct object_recall *recall);

/* The secrecy of all versions of this agency's object, whether they are stored or were recalled. */
struct secrecy recall_secrecy_of_id(struct engine *engine, struct bytes id);

/* Follows an item through the replacements of its block to the one from which it was recalled. ERR_NOT_FOUND: it was not. */
enum err recalled_item_find(struct engine *engine, struct own_block *block, uint32_t *index);

/* --- for migrations/recalled_import.c --- */
enum err recalled_put(struct engine *engine, struct store_batch *batch, struct own_block block, const struct own_recall *recalled);
enum err recalled_object_put(struct engine *engine, struct store_batch *batch, struct own_block block, uint64_t mark,
                             const struct recalled_object *object);

#endif
