#include "node/engine/serving/tools/faded.h"

#include "crypto/units.h"
#include "node/engine/holdings/blocking/sight.h"
#include "node/engine/serving/query/value_score.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/values/observable.h"

#define STEP_VALUES  512
#define SHORT_VALUES 1000
#define KEPT_MS      HOUR_MS

/* Scores the indicator's values that the list has under its cursor, so each value once. Returns how many that were. */
static size_t claim_count(const struct sight *sight, const struct blocklist *list, const struct object_view *view) {
    size_t scored = 0;
    for (size_t i = 0; i < view->item.observable_count; i++) {
        const struct observable value = view->item.observables[i];
        const struct blockset_value *blocked = blockset_find(&list->set, claim_key(sight->engine, value));
        if (!blocked || blocked->cursor != view->cursor || observable_doubles(&view->item, i)) continue;
        faded_of(sight->engine)->count += value_score(sight, value) == 0;
        scored++;
    }
    return scored;
}

static enum err step(struct engine *engine, const struct blocklist *list, struct faded *faded) {
    struct claims *claims = &blocklists_of(engine)->claims;
    struct sight sight;
    size_t scored = 0;
    const enum err err = claims_after(claims, engine, faded->at);
    if (err != OK) return err;
    sight_open(&sight, engine, POLICY_BLOCKING, SIGHT_ALL_LABELS, NULL);
    while (scored < STEP_VALUES && claims_next(claims)) scored += claim_count(&sight, list, &claims->view);
    faded->at = scored < STEP_VALUES ? claims->last : claims->view.cursor;
    return OK;
}

enum err faded_count(struct engine *engine, const struct blocklist *list, bool fresh, uint64_t *count) {
    struct faded *faded = faded_of(engine);
    const uint64_t now_ms = engine_wall_ms(engine), position = blockset_position(&list->set, ~0u);
    const bool changed = position != faded->position && (fresh || list->set.values.count <= SHORT_VALUES);
    if (now_ms - faded->begun_ms >= KEPT_MS || (faded->done && changed))
        *faded = (struct faded){.begun_ms = now_ms, .position = position};
    const enum err err = !faded->done && faded->at < claims_end(engine) ? step(engine, list, faded) : OK;
    faded->done |= faded->at >= claims_end(engine);
    *count = faded->count;
    return err != OK ? err : faded->done ? OK : ERR_BUSY;
}
