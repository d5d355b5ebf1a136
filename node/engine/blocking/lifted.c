#include "node/engine/blocking/lifted.h"

#include "node/engine/blocking/egress.h"
#include "node/engine/blocking/overrules.h"
#include "node/engine/blocking/own_word.h"
#include "node/engine/blocking/quarantine.h"
#include "node/engine/blocking/stale.h"
#include "node/engine/blocking/verdicts.h"
#include "node/engine/runtime/rows.h"
#include "node/engine/runtime/runtime.h"
#include "node/formats/values/observable.h"
#include "node/neverblock/shipped.h"

#include <inttypes.h>

#define TURN_CLAIMS 256
#define WAIT_MS     250
#define RETRY_MS    10000

static void done_put(struct engine *engine) {
    struct store_batch *batch = store_batch_new(engine->store);
    rows_put(batch, ROW_KEY(ROW_LIFTED), bytes_of_text("1"));
    store_commit(engine->store, batch, 0);
}

enum err lifted_load(struct engine *engine) {
    struct lifted *lifted = lifted_of(engine);
    bool done;
    const enum err err = rows_get(engine->store, ROW_KEY(ROW_LIFTED), NULL, &done);
    if (err != OK || done) return err;
    lifted->end = claims_end(engine);
    lifted->due = lifted->end > 0;
    if (!lifted->due) done_put(engine);
    return OK;
}

void lifted_free(struct engine *engine) {
    hashtable_free(&lifted_of(engine)->values);
    claims_free(&lifted_of(engine)->claims);
}

/* LIFTED_CAUSES: the value's verdict is as it was. */
static enum lifted_cause cause_of(struct engine *engine, const struct value_verdict *verdict, bool objected) {
    const char *detail = verdict->detail;
    switch (verdict->reason) {
    case VERDICT_OWN_BENIGN: return objected ? LIFTED_OWN_WORD : LIFTED_CAUSES;
    case VERDICT_NEVER_BLOCK: return strstr(detail, SHIPPED_PLATFORMS) ? LIFTED_FRONT_END : LIFTED_CAUSES;
    case VERDICT_POLICY:
        if (strcmp(detail, EGRESS_REMOVED_RULE) == 0) return LIFTED_REMOVED;
        return strcmp(detail, STALE_RULE) == 0 && !engine->policy.stale.given ? LIFTED_STALE : LIFTED_CAUSES;
    case VERDICT_QUARANTINE:
        if (strcmp(detail, quarantine_reason_name(QUARANTINE_WIDE)) == 0) return LIFTED_WIDE;
        if (strcmp(detail, quarantine_reason_name(QUARANTINE_PROFILE)) == 0) return LIFTED_PROFILE;
        return strcmp(detail, quarantine_reason_name(QUARANTINE_SUSPENDED)) == 0 ? LIFTED_SUSPENDED : LIFTED_CAUSES;
    default: return LIFTED_CAUSES;
    }
}

/* Counts the indicator's values that no report blocks any more. */
static void claim_count(struct verdict_reader *reader, struct lifted *lifted) {
    const struct object_view *view = &lifted->claims.view;
    uint8_t reasons[ITEM_OBSERVABLES_MAX];
    if (!claims_stands(&lifted->claims, reader->engine) || !verdict_weigh(reader, view, &lifted->claims.claim, reasons)) return;
    for (size_t i = 0; i < view->item.observable_count; i++) {
        const struct observable value = view->item.observables[i];
        struct value_verdict verdict = {0};
        if (reasons[i] == VERDICT_REPORTED || claim_says(&lifted->claims.claim, i) != VERDICT_REPORTED) continue;
        if (observable_doubles(&view->item, i) || hashtable_note(&lifted->values, claim_key(reader->engine, value)) != OK) continue;
        verdict_of_value(reader, value, &verdict);
        const enum lifted_cause cause = cause_of(reader->engine, &verdict, own_word_ms(reader->engine, view, value) != 0);
        if (cause != LIFTED_CAUSES) lifted->counts[cause]++;
    }
}

static void counts_tell(struct engine *engine, const struct lifted *lifted) {
    static const char *const causes[LIFTED_CAUSES] = {[LIFTED_OWN_WORD] = "that this agency objected to",
                                                      [LIFTED_WIDE] = "wider than /16 or /32",
                                                      [LIFTED_PROFILE] = "of our profile",
                                                      [LIFTED_SUSPENDED] = "of suspended partners",
                                                      [LIFTED_REMOVED] = "of removed partners",
                                                      [LIFTED_STALE] = "stale (stale_after)",
                                                      [LIFTED_FRONT_END] = "of shared front ends"};
    const uint64_t *counts = lifted->counts;
    struct buf text = {0};
    for (size_t i = 0; i < LIFTED_CAUSES; i++)
        if (counts[i] > 0) buf_put_format(&text, "%s%" PRIu64 " %s", text.size > 0 ? ", " : "", counts[i], causes[i]);
    const bool wait = counts[LIFTED_WIDE] + counts[LIFTED_PROFILE] + counts[LIFTED_SUSPENDED] > 0;
    if (text.size > 0 && !text.failed)
        engine_notice(engine, "with this upgrade, values have left the block lists: %.*s%s", (int)text.size,
                      (const char *)text.data, wait ? ". `comity held` lists those that wait for you" : "");
    buf_free(&text);
}

static enum err turn(struct engine *engine, struct lifted *lifted) {
    struct claims *claims = &lifted->claims;
    struct verdict_reader reader;
    size_t count = 0;
    verdict_reader_at(&reader, engine, POLICY_LOCAL, ~0u, NULL);
    const enum err err = claims_after(claims, engine, lifted->at);
    if (err != OK) return err;
    for (; count < TURN_CLAIMS && claims_next(claims) && claims->view.cursor <= lifted->end; count++) claim_count(&reader, lifted);
    lifted->at = count < TURN_CLAIMS ? claims->last : claims->view.cursor;
    return OK;
}

void lifted_work(struct engine *engine) {
    struct lifted *lifted = lifted_of(engine);
    const uint64_t now_ms = engine_monotonic_ms(engine);
    if (!lifted->due) return;
    if (!lifted->begun) quarantine_rescan(engine);
    lifted->begun = true;
    if (quarantine_of(engine)->walk.flags || engine->replaying || now_ms < lifted->retry_ms || !store_terms_ready(engine->store) ||
        !overrules_reach(engine, lifted->end)) {
        engine_wake_at(engine, now_ms + WAIT_MS);
        return;
    }
    engine_wake_at(engine, 0);
    if (lifted->at < lifted->end && lifted->at < claims_end(engine)) {
        if (turn(engine, lifted) != OK) lifted->retry_ms = now_ms + RETRY_MS;
        return;
    }
    counts_tell(engine, lifted);
    done_put(engine);
    hashtable_free(&lifted->values);
    lifted->due = false;
}
