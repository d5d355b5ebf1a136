#include "node/engine/law/erasure/erase_holds.h"

#include "gossip/records/proof.h"
#include "node/engine/base/ledger/subject_rules.h"
#include "node/engine/holdings/recall/holds/holds.h"
#include "node/engine/holdings/recall/recalls.h"
#include "node/engine/base/runtime/runtime.h"

struct held_values {
    const struct observable *values;
    size_t count;
    bool kept;
};

static void copy_compare(void *context, uint64_t cursor, const struct evidence_copy *copy, uint64_t gone_ms,
                         enum tombstone_cause cause) {
    struct held_values *held = context;
    struct bytes encoded = copy->item;
    struct proof proof;
    struct item item;
    (void)cursor;
    (void)gone_ms;
    (void)cause;
    if (encoded.size == 0 && proof_decode(&proof, copy->proof) == OK) encoded = proof.item;
    if (item_decode(&item, encoded) != OK) return;
    for (const struct observable *value = held->values; value < held->values + held->count && !held->kept; value++)
        held->kept =
            ledger_asked_tells(&item, *value) || (value->kind == 0 && subject_in_kept(&item, value->value) == SUBJECT_EXACT);
}

enum err erase_holds_keep(struct engine *engine, const struct observable *values, size_t count, struct bytes ids, bool *out) {
    const struct records *holds = &recalls_of(engine)->holds;
    struct held_values held = {.values = values, .count = count};
    struct cursor taken = cursor_of(ids);
    struct hold hold;
    uint64_t number;
    enum err err = OK;
    while (holds->count > 0 && taken.left > 0 && !held.kept)
        held.kept = hold_find(engine, cursor_take(&taken, cursor_u16(&taken)), &hold, &number);
    for (size_t i = 0; i < holds->count && err == OK && !held.kept; i++)
        err = hold_copies(engine, holds->rows[i].number, copy_compare, &held);
    *out = held.kept;
    return err;
}
