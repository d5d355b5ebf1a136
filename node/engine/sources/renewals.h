/* renewals: a source that publishes an indicator again, unchanged, still lists it. The node then sends the readers one bit for it
   (gossip/statements/renewal.h), and their scores count its age from that time. The object itself, its validity and its retention
   stay as they are. */
#ifndef NODE_RENEWALS_H
#define NODE_RENEWALS_H

#include "node/engine/objects/object.h"
#include "node/engine/runtime/module.h"
#include "node/engine/runtime/state.h"

struct publication;

/* When the items of one block were last renewed. */
struct renewal_row {
    uint8_t node_id[NODE_ID_BYTES];
    uint64_t seq;
    struct bytes minutes; /* for each item, 4 bytes: minutes since 1970; 0 or absent: never */
};
SCHEMA_FOR(renewal_row);

/* Notes that the publication repeats an item. Call it right after publisher_known has found the item's stored copies. */
void renewals_note(struct engine *engine, const struct publication *publication);
/* Sends what was noted. */
void renewals_send(struct engine *engine);
statement_handler renewal_take;
/* When the object's author last renewed it; 0: never. */
uint64_t renewals_last_ms(const struct engine *engine, const struct object_view *view);

enum err renewals_load(struct engine *engine) MUST_USE;
void renewals_free(struct engine *engine);

MODULE_LATE_STATE(renewals);

#endif
