/* Queues the objects of a new block for the agencies that it could not be sealed to. */
#include "node/engine/sharing/delivery/delivery.h"

#include "node/engine/base/runtime/runtime.h"

/* Updates the lists of objects that agencies must still get, for items that this block republishes: those items have new store
   positions, so the agencies are now to get them from there. */
static void moved(struct engine *engine, struct store_batch *batch, const struct draft *draft, uint64_t from, uint64_t until) {
    const struct owed *owed = owed_of(engine);
    for (size_t i = 0; i * 8 < draft->moved.size && from + i < until; i++) {
        uint64_t before = get_be64(draft->moved.data + i * 8);
        struct span run = {from + i, from + i + 1};
        const struct owed_terms terms = {OWED_UNSENT, !owed_has(engine, OWED_EVERYBODY, before), false,
                                         bytes_of_buf(&draft->withheld)};
        for (size_t k = 0; k < owed->count; k++) {
            const struct owed_list *list = &owed->lists[k];
            if (list->set || !spans_has(&list->spans, before)) continue; /* a group's objects are filed as they arrive */
            if (owed_is_set(list))
                owed_file(engine, batch, list->agency_id, bytes_of(NULL, 0), &run, 1);
            else
                owed_add(engine, batch, list->agency_id, terms, &run, 1);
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
    if (draft->copy) owed_file(engine, batch, OWED_COPIES, none, &run, 1);
    if (draft->everybody) owed_file(engine, batch, OWED_EVERYBODY, none, &run, 1);
    const struct owed_terms terms = {OWED_UNSENT, draft->named, draft->exception, bytes_of_buf(&draft->withheld)};
    for (size_t at = 0; at < draft->away.size; at += AGENCY_ID_BYTES)
        owed_add(engine, batch, draft->away.data + at, terms, &run, 1);
}
