#include "node/engine/base/policy/ended_agreements.h"

#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/base/runtime/records.h"

static bool signed_by_all(const struct agreement_known *known) {
    for (size_t i = 0; i < known->agreement.party_count; i++)
        if (known->state.signed_ms[i] == 0) return false;
    return true;
}

static bool policy_follows(const struct agreement *agreement) {
    for (size_t i = 0; i < agreement->level_count; i++)
        if (bytes_equal_text(agreement->levels[i].authority, AGREEMENT_ON_END) &&
            bytes_equal_text(agreement->levels[i].level, AGREEMENT_ON_END_POLICY))
            return true;
    return false;
}

/* Was the agreement terminated, as opposed to merely expired? Once it has expired, a partner's termination is ignored, and only one
   by this agency counts. */
static bool ended(const struct engine *engine, const struct agreement_known *known) {
    const struct agreement_state *state = &known->state;
    if (state->ended_ms == 0) return false;
    return state->ended_ms < known->agreement.until_ms || state->ended_by == agreement_party(&known->agreement, engine->agency_id);
}

bool ended_agreements_has(const struct engine *engine, const struct agreement_known *known, uint64_t now_ms) {
    uint64_t until_ms = known->agreement.until_ms;
    return until_ms != 0 && until_ms <= now_ms && until_ms >= agreements_of(engine)->lapse_since_ms && !ended(engine, known) &&
           signed_by_all(known) && !policy_follows(&known->agreement);
}

enum err ended_agreements_load(struct engine *engine) {
    uint64_t now_ms = engine_wall_ms(engine);
    bool found;
    enum err err = rows_get_numbers(engine->store, ROW_KEY(ROW_LAPSE_SINCE), &agreements_of(engine)->lapse_since_ms, 1, &found);
    if (err != OK || found) return err;
    agreements_of(engine)->lapse_since_ms = now_ms;
    for (size_t i = 0; i < agreements_of(engine)->count; i++) {
        const struct agreement_known *known = agreements_of(engine)->list[i];
        char id[9];
        if (known->agreement.until_ms == 0 || known->agreement.until_ms > now_ms || !signed_by_all(known)) continue;
        hex_encode(id, bytes_of(known->id, 4));
        engine_notice(engine, "agreement %s has ended, so the policy file alone decides: propose a new agreement if you need one",
                      id);
    }
    struct store_batch *batch = store_batch_new(engine->store);
    rows_put_numbers(batch, ROW_KEY(ROW_LAPSE_SINCE), &now_ms, 1);
    store_commit(engine->store, batch, 0);
    return OK;
}
