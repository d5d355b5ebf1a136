/* Queues the objects of a new block for the agencies that it could not be sealed to. */
#include "node/engine/delivery/delivery.h"

#include "node/engine/runtime/runtime.h"

/* Updates the lists of objects that agencies must still get, for items that this block republishes: those items have new store
   positions, so the agencies are now to get them from there. */
static void moved(struct engine *engine, struct store_batch *batch, const struct draft *draft, uint64_t from, uint64_t until) {
    const struct owed *owed = owed_of(engine);
    struct bytes none = {0};
    for (size_t i = 0; i * 8 < draft->moved.size && from + i < until; i++) {
        uint64_t before = get_be64(draft->moved.data + i * 8);
        struct span run = {from + i, from + i + 1};
        bool named = !owed_has(engine, OWED_EVERYBODY, before);
        for (size_t k = 0; k < owed->count; k++) {
            const struct owed_list *list = &owed->lists[k];
            bool set = owed_is_set(list);
            if (list->set || !spans_has(&list->spans, before)) continue; /* a group's objects are filed as they arrive */
            owed_add(engine, batch, list->agency_id, named && !set ? OWED_NAMED : 0, set ? none : bytes_of_buf(&draft->withheld),
                     &run, 1);
        }
    }
}

void owed_block(struct engine *engine, struct store_batch *batch, const struct draft *draft, uint64_t from, uint64_t until) {
    struct span run = {from, until};
    struct bytes none = {0};
    /* the block has no store pages of its own (its items are stored in another block's pages), so there are no positions to record
       as still to be sent to an agency */
    if (from >= until) return;
    moved(engine, batch, draft, from, until);
    if (draft->copy) owed_add(engine, batch, OWED_COPIES, 0, none, &run, 1);
    if (draft->everybody) owed_add(engine, batch, OWED_EVERYBODY, 0, none, &run, 1);
    for (size_t at = 0; at < draft->away.size; at += AGENCY_ID_BYTES)
        owed_add(engine, batch, draft->away.data + at, (draft->named ? OWED_NAMED : 0) | (draft->exception ? OWED_EXCEPTION : 0),
                 bytes_of_buf(&draft->withheld), &run, 1);
}
