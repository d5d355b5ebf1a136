#include "node/engine/holdings/blocking/lifted.h"

#include "crypto/units.h"
#include "node/engine/holdings/blocking/egress.h"
#include "node/engine/holdings/blocking/neverblock.h"
#include "node/engine/holdings/blocking/overrules.h"
#include "node/engine/holdings/blocking/own_word.h"
#include "node/engine/holdings/blocking/quarantine.h"
#include "node/engine/holdings/blocking/stale.h"
#include "node/engine/holdings/blocking/verdicts.h"
#include "node/engine/holdings/objects/list_note.h"
#include "node/engine/base/policy/kept.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/json/jsonpick.h"
#include "node/formats/values/observable.h"
#include "node/formats/values/own_list.h"
#include "node/neverblock/front_ends.h"

#include <inttypes.h>
#include <sys/param.h>

#define RULES       "2" /* "1": those of 0.7.0 */
#define TURN_CLAIMS 256
#define WAIT_MS     250
#define RETRY_MS    10000

static void done_put(struct engine *engine) {
    struct store_batch *batch = store_batch_new(engine->store);
    rows_put(batch, ROW_KEY(ROW_LIFTED), bytes_of_text(RULES));
    store_commit(engine->store, batch, 0);
}

enum err lifted_load(struct engine *engine) {
    struct lifted *lifted = lifted_of(engine);
    SCOPED struct buf rules = {0};
    const enum err err = rows_get(engine->store, ROW_KEY(ROW_LIFTED), &rules, NULL);
    const bool done = bytes_equal_text(bytes_of_buf(&rules), RULES);
    lifted->earliest = rules.size == 0;
    if (err != OK || done) return err;
    lifted->end = claims_end(engine);
    lifted->due = lifted->end > 0;
    if (!lifted->due) done_put(engine);
    return OK;
}

void lifted_free(struct engine *engine) {
    hashtable_free(&lifted_of(engine)->values);
    hashtable_free(&lifted_of(engine)->objected);
    claims_free(&lifted_of(engine)->claims);
}

static uint64_t object_key(const struct engine *engine, const uint8_t *author, struct bytes id) {
    return store_id_mark(engine->store, id) ^ get_be64(author);
}

void lifted_objected(struct engine *engine, const uint8_t author[static AGENCY_ID_BYTES], struct bytes id) {
    struct lifted *lifted = lifted_of(engine);
    if (lifted->due) (void)hashtable_note(&lifted->objected, object_key(engine, author, id));
}

/* LIFTED_CAUSES: the value's verdict is as it was. */
static enum lifted_cause cause_of(struct engine *engine, const struct value_verdict *verdict, bool objected) {
    const char *detail = verdict->detail;
    switch (verdict->reason) {
    case VERDICT_OWN_BENIGN: return objected ? LIFTED_OWN_WORD : LIFTED_CAUSES;
    case VERDICT_NEVER_BLOCK: return strstr(detail, FRONT_ENDS_PLATFORMS) ? LIFTED_FRONT_END : LIFTED_CAUSES;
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

/* The rule of 0.7.0: a report was as old as its arrival or renewal, and only an archive's attribute as old as its date. */
static bool was_stale(struct engine *engine, const struct claims *claims, enum observable_kind kind) {
    const struct object_view *view = &claims->view;
    const uint64_t days = stale_days(&engine->policy, kind), today = engine_wall_ms(engine) / DAY_MS;
    const bool archived = own_list_is(kept_list(&view->item), engine->agency_id);
    if (days == 0 || view->item.valid_until_ms != 0 || claims->claim.until_ms != 0) return false;
    if (!engine->policy.stale.given && list_note_in_edition(engine, &view->head)) return false;
    const uint64_t renewed_ms = stale_of(engine)->renewed_ms(engine, view);
    return MAX(archived ? claims->claim.dated_ms : view->head.arrived_ms, renewed_ms) / DAY_MS + days < today;
}

/* What has changed for a value of this report since 0.7.0; LIFTED_CAUSES: nothing. */
static enum lifted_cause change_of(struct engine *engine, const struct lifted *lifted, struct observable value,
                                   enum verdict_reason reason) {
    const struct claims *claims = &lifted->claims;
    const bool stale = was_stale(engine, claims, value.kind);
    if (reason == VERDICT_POLICY)
        return !stale && stale_is(engine, &claims->view, &claims->claim, value.kind) ? LIFTED_DATED : LIFTED_CAUSES;
    if (reason != VERDICT_REPORTED || lifted->earliest) return LIFTED_CAUSES;
    if (hashtable_find(&lifted->objected, object_key(engine, claims->view.author, claims->view.item.id))) return ENTERED_OBJECTED;
    return stale ? ENTERED_SIGHTED : LIFTED_CAUSES;
}

/* Release 0.7.0 read neither OpenCTI's flag `detection` nor any label for harmless values but "benign". Is one of these why the
   indicator says this? LIFTED_CAUSES: no. */
static enum lifted_cause word_of(struct engine *engine, uint64_t cursor, enum verdict_reason says) {
    SCOPED struct buf copy = {0};
    struct object_view view;
    if ((says != VERDICT_TO_IDS && says != VERDICT_BENIGN) || object_copy_at(engine, &view, &copy, cursor) != OK)
        return LIFTED_CAUSES;
    const struct bytes text = view.item.text;
    if (says == VERDICT_BENIGN && !jsonpick_has(text, "indicator_types", "benign") && !jsonpick_has(text, "labels", "benign"))
        return LIFTED_LABELLED;
    const bool flagged = jsonpick_exists(text, "x_opencti_detection") ||
                         jsonpick_exists(text, "extensions.extension-definition--ea279b3e-5c71-4632-ac08-831c66a786ba.detection");
    return says == VERDICT_TO_IDS && flagged ? LIFTED_UNDETECTED : LIFTED_CAUSES;
}

/* Counts the indicator's value number `index` if it was blocked only because 0.7.0 overlooked such a word. */
static void word_count(struct verdict_reader *reader, struct lifted *lifted, size_t index) {
    struct engine *engine = reader->engine;
    const struct claims *claims = &lifted->claims;
    const struct observable value = claims->view.item.observables[index];
    const enum lifted_cause cause = word_of(engine, claims->view.cursor, claim_says(&claims->claim, index));
    struct value_verdict verdict = {0};
    if (cause == LIFTED_CAUSES || was_stale(engine, claims, value.kind) || neverblock_judge(engine, value).word == LISTS_STOPPED ||
        verdict_in_time(VERDICT_REPORTED, claims->claim.from_ms, claims->claim.until_ms, engine_wall_ms(engine)) !=
            VERDICT_REPORTED)
        return;
    verdict_of_value(reader, value, &verdict);
    if (verdict.reason != VERDICT_REPORTED && hashtable_note(&lifted->values, claim_key(engine, value)) == OK)
        lifted->counts[cause]++;
}

/* Counts the indicator's values that no report blocks any more, and those that it blocks anew. */
static void claim_count(struct verdict_reader *reader, struct lifted *lifted) {
    struct engine *engine = reader->engine;
    const struct object_view *view = &lifted->claims.view;
    uint8_t reasons[ITEM_OBSERVABLES_MAX];
    if (!claims_stands(&lifted->claims, engine) || !verdict_weigh(reader, view, &lifted->claims.claim, reasons)) return;
    for (size_t i = 0; i < view->item.observable_count; i++) {
        const struct observable value = view->item.observables[i];
        struct value_verdict verdict = {0};
        if (observable_doubles(&view->item, i)) continue;
        word_count(reader, lifted, i);
        if (claim_says(&lifted->claims.claim, i) != VERDICT_REPORTED) continue;
        enum lifted_cause cause = change_of(engine, lifted, value, reasons[i]);
        if (cause == LIFTED_CAUSES && (!lifted->earliest || reasons[i] == VERDICT_REPORTED)) continue;
        if (hashtable_note(&lifted->values, claim_key(engine, value)) != OK) continue;
        if (reasons[i] != VERDICT_REPORTED) {
            verdict_of_value(reader, value, &verdict);
            if (cause != LIFTED_DATED || verdict.reason != VERDICT_POLICY || strcmp(verdict.detail, STALE_RULE) != 0)
                cause = lifted->earliest ? cause_of(engine, &verdict, own_word_ms(engine, view, value) != 0) : LIFTED_CAUSES;
        }
        if (cause != LIFTED_CAUSES) lifted->counts[cause]++;
    }
}

/* One notice for the causes from `first` on and before `end`. */
static void counts_tell(struct engine *engine, const uint64_t *counts, size_t first, size_t end, const char *moved) {
    static const char *const causes[LIFTED_CAUSES] = {[LIFTED_OWN_WORD] = "that this agency objected to",
                                                      [LIFTED_WIDE] = "wider than /16 or /32",
                                                      [LIFTED_PROFILE] = "of our profile",
                                                      [LIFTED_SUSPENDED] = "of suspended partners",
                                                      [LIFTED_REMOVED] = "of removed partners",
                                                      [LIFTED_STALE] = "stale (stale_after)",
                                                      [LIFTED_FRONT_END] = "of shared front ends",
                                                      [LIFTED_DATED] = "too old by their own dates (stale_after)",
                                                      [LIFTED_UNDETECTED] = "with detection off (x_opencti_detection)",
                                                      [LIFTED_LABELLED] = "with a label such as false-positive",
                                                      [ENTERED_SIGHTED] = "stale, but sighted lately",
                                                      [ENTERED_OBJECTED] = "that our objections do not call harmless"};
    SCOPED struct buf text = {0};
    for (size_t i = first; i < end; i++)
        if (counts[i] > 0) buf_put_format(&text, "%s%" PRIu64 " %s", text.size > 0 ? ", " : "", counts[i], causes[i]);
    const bool wait = first == 0 && counts[LIFTED_WIDE] + counts[LIFTED_PROFILE] + counts[LIFTED_SUSPENDED] > 0;
    if (text.size > 0 && !text.failed)
        engine_notice(engine, "with this upgrade, values have %s the block lists: %.*s%s", moved, (int)text.size,
                      (const char *)text.data, wait ? ". `comity held` lists those that wait for you" : "");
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
    if (!lifted->begun && lifted->earliest) quarantine_rescan(engine);
    lifted->begun = true;
    if (quarantine_of(engine)->walk.flags || engine->replaying || now_ms < lifted->retry_ms || !store_terms_ready(engine->store) ||
        !stale_of(engine)->sightings_known || own_word_of(engine)->due || !overrules_reach(engine, lifted->end)) {
        engine_wake_at(engine, now_ms + WAIT_MS);
        return;
    }
    engine_wake_at(engine, 0);
    if (lifted->at < lifted->end && lifted->at < claims_end(engine)) {
        if (turn(engine, lifted) != OK) lifted->retry_ms = now_ms + RETRY_MS;
        return;
    }
    counts_tell(engine, lifted->counts, 0, ENTERED_SIGHTED, "left");
    counts_tell(engine, lifted->counts, ENTERED_SIGHTED, LIFTED_CAUSES, "entered");
    done_put(engine);
    hashtable_free(&lifted->values);
    hashtable_free(&lifted->objected);
    lifted->due = false;
}
