/* left: carries out END_LEFT, the end of an object that has left its list. PROTOCOL.md 5.6

   A recall seals all that stays of a block again, so a small change of a long list would cost as much as the list. Instead the node
   that wrote a block, or a sibling that cannot reach it, tells its readers which objects have left, and they remove them. This
   agency's nodes only hide them: their payload is still about, and a later recall or erasure has to find them. The writer recalls
   them when that has become cheap, when they left weeks ago, or at once if a reader would not understand.

   Meta key "left/NODE/BLOCK": a struct left_row for each block of this agency whose pages have such items. */
#ifndef NODE_LEFT_H
#define NODE_LEFT_H

#include "node/engine/holdings/recall/recalls.h"

struct left_row {
    uint64_t since_ms; /* when the first of the marked items left */
    uint32_t removed;  /* the number of items that were marked, and are gone */
    bool untold;       /* some reader could not be told */
    struct bytes map;  /* the items that are hidden, as in a struct recall */
};
SCHEMA_FOR(left_row);

struct left {
    uint64_t look_ms;            /* monotonic time of the next look for blocks to recall */
    uint64_t recipients_changes; /* at the last look: what still waited for a reader is dropped when that is unpinned */
    struct recall_task task;
    uint64_t unknown; /* ends that partners have told of objects which are not here */
};
MODULE_STATE(left);

/* Has this stored item of the agency left its list, and no other end? Reads no page. */
bool left_ended(struct engine *engine, const struct page_head *head, uint64_t cursor, const struct item *item);

/* An END_LEFT covers all items of its object. So where another publication has the same id, the list's items get an END_DROPPED
   under this author instead, and their nodes recall them. False: the list is kept, and so is an author itself, or is none. */
bool left_author(uint8_t out[static AGENCY_ID_BYTES], struct list_id list);

/* The next two change a block's row, so `batch` must be committed with withdraw_commit. */
/* Hides the marked items of a block of this agency: tells modules, consumers and readers that they have ended, once. */
void left_hide(struct engine *engine, struct store_batch *batch, const uint8_t node_id[static NODE_ID_BYTES],
               const struct recall_place *place, const struct recall *marked);
/* Call before the marked items are removed from the holder's pages, of which `head` is one. `hidden` gets the items that
   left_hide has dealt with. */
void left_remove(struct engine *engine, struct store_batch *batch, const struct page_head *head, const struct recall_place *place,
                 const struct recall *marked, struct recall *hidden);

/* Call when an own node is revoked. It may not have told its readers, so the ends of all hidden items are carried out again. */
enum err left_again(struct engine *engine, struct store_batch *batch);

statement_handler left_take;
void left_work(struct engine *engine);
void left_free(struct engine *engine);

#endif
