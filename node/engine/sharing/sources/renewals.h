/* renewals: when an author publishes an indicator again, unchanged, this shows that the indicator is still current. The node then
   does not resend it, but sends its readers a short statement with one bit per indicator (gossip/statements/renewal.h). For their
   scores and block lists, its age then counts from that time. The object, its validity and its retention stay as they are. */
#ifndef NODE_RENEWALS_H
#define NODE_RENEWALS_H

#include "node/engine/holdings/objects/object.h"
#include "node/engine/base/runtime/module.h"
#include "node/engine/base/runtime/state.h"

struct draft;
struct publication;

/* When the items of one block were last renewed. */
struct renewal_row {
    uint8_t node_id[NODE_ID_BYTES];
    uint64_t seq;
    /* when the author last renewed each item of the block by publishing it again unchanged: 4 bytes per item, in minutes since
       1970; 0 or absent: never */
    struct bytes minutes;
};
SCHEMA_FOR(renewal_row);

/* Notes that the publication repeats an unchanged item, so that its readers will be told that the item is still current (a
   renewal). Call it right after publisher_known has found the item's stored copies. */
void renewals_note(struct engine *engine, const struct publication *publication);
/* Tells the readers of objects that were published again unchanged that these objects are still current. renewals_note has
   collected the objects. */
void renewals_send(struct engine *engine);
/* Call when an own block is stored. A copy has the dates of its original, so its readers get the original's renewals too. */
void renewals_copied(struct engine *engine, const struct draft *draft);
void renewals_work(struct engine *engine);
statement_handler renewal_take;
/* Takes the times in `later`, which are as in struct renewal_row, where they are later than those known of that block. */
void renewals_raise(struct engine *engine, struct store_batch *batch, const uint8_t *agency_id, const uint8_t *node_id,
                    uint64_t seq, const struct buf *later);
/* When the object's author last renewed it, by publishing it again unchanged; 0: never. */
uint64_t renewals_last_ms(const struct engine *engine, const struct object_view *view);

enum err renewals_load(struct engine *engine);
void renewals_free(struct engine *engine);

MODULE_LATE_STATE(renewals);

#endif
