/* Implements the policy setting min_sources: counts the agencies that report a value, and each agency's objects that are
   quarantined until another agency reports their values too. None of this runs unless the policy sets min_sources. */
#include "node/engine/holdings/objects/walk.h"
#include "node/engine/holdings/blocking/egress.h"
#include "node/engine/holdings/blocking/stale.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/holdings/blocking/quarantine.h"
#include "node/engine/holdings/recall/recalls.h"
#include "node/engine/holdings/blocking/claims.h"
#include "node/engine/holdings/objects/versions.h"
#include "node/engine/base/policy/follows.h"
#include "node/engine/holdings/objects/originals.h"

#include <string.h>

#define MET_MAX      64 /* agencies that are told apart among those that report one value */
#define SURVEY_ITEMS 64 /* items examined in one step of the background count of objects that have too few sources */
/* pause between steps of the background count of objects that have too few sources, so that other work comes first */
#define SURVEY_EVERY_MS 20
/* minimum pause between two full counts of the objects that have too few sources; the pause is also at least SURVEY_REST times the
   last count's duration */
#define SURVEY_AGAIN_MS 5000
#define SURVEY_REST     50
/* The policy may require several agencies to report a value before it is blocked. After the removal of an object that may have been
   one of those reports, consumers are reset after this delay. */
#define FENCE_MS 60000

/* --- the weight of an agency's assertion --- */

unsigned quarantine_min_sources(const struct engine *engine) {
    return engine->policy.min_sources > 1 ? engine->policy.min_sources : 1;
}

static unsigned weight_of(const struct engine *engine, const uint8_t *agency_id) {
    const struct policy_settings *policy = &engine->policy;
    if (memcmp(agency_id, engine->agency_id, AGENCY_ID_BYTES) == 0)
        return policy->own.counts_said ? policy->own.counts_as : policy->min_sources;
    if (egress_disowned(engine, agency_id)) return 0;
    const struct policy_agency *agency = policy_settings_agency(policy, engine_agency_name(engine, agency_id));
    return agency && agency->counts_said ? agency->counts_as : 1;
}

/* Encodes the policy's min_sources and the agencies' weights, so that a change can be detected. */
static void terms_put(struct buf *out, const struct policy_settings *policy) {
    if (policy->min_sources < 2) return; /* a min_sources of 0 or 1 is the same as none */
    buf_put_u8(out, (uint8_t)policy->min_sources);
    for (size_t i = 0; i <= policy->agency_count; i++) {
        const struct policy_agency *agency = i < policy->agency_count ? &policy->agencies[i] : &policy->own;
        if (!agency->counts_said) continue;
        buf_put_text(out, agency->name);
        buf_put_u8(out, 0);
        buf_put_u8(out, (uint8_t)agency->counts_as);
    }
}

/* Begins the count of waiting objects again. Without min_sources nothing waits, so the entries are deleted. */
static enum err survey_reset(struct engine *engine) {
    struct quarantine *all = quarantine_of(engine);
    struct store_batch *batch = NULL;
    all->survey = (struct quarantine_survey){0};
    for (size_t i = 0; i < all->count; i++) {
        struct quarantine_source *source = all->sources[i];
        source->waiting = 0;
        for (size_t j = source->count; j > 0 && quarantine_min_sources(engine) < 2; j--) {
            const struct quarantine_entry *entry = &source->entries[j - 1];
            if (entry->reason != QUARANTINE_SOURCES || entry->state != QUARANTINE_WAITS) continue;
            if (!batch) batch = store_batch_new(engine->store);
            quarantine_drop(source, batch, entry);
        }
    }
    if (batch) store_commit(engine->store, batch, 0);
    return OK;
}

/* The row has the terms, and behind them the day on which a report goes stale. */
enum err quarantine_terms_tell(struct engine *engine) {
    SCOPED struct buf told = {0}, now = {0};
    enum err err = rows_get(engine->store, ROW_KEY(ROW_QUARANTINE_TERMS), &told, NULL);
    terms_put(&now, &engine->policy);
    stale_terms_put(&now, engine);
    buf_put(&now, follows_unblocking(engine));
    const bool same = !now.failed && told.size == now.size + 8 && memcmp(told.data, now.data, now.size) == 0;
    const bool due = stale_due(engine, same ? get_be64(told.data + now.size) : 0);
    buf_put_u64(&now, stale_of(engine)->due_day);
    if (now.failed) err = ERR_MEMORY;
    if (err == OK && !bytes_equal(bytes_of_buf(&told), bytes_of_buf(&now))) {
        struct store_batch *batch = store_batch_new(engine->store);
        rows_put(batch, ROW_KEY(ROW_QUARANTINE_TERMS), bytes_of_buf(&now));
        store_commit(engine->store, batch, 0);
    }
    if (err == OK && (due || !same)) quarantine_of(engine)->fence = true;
    return err;
}

enum err quarantine_terms(struct engine *engine) {
    const enum err err = quarantine_terms_tell(engine);
    return err == OK ? survey_reset(engine) : err;
}

/* Does this object count as a source of the value for min_sources? It does not if it merely mentions the value, calls it benign, or
   has been replaced by a newer version. */
static bool reports(struct engine *engine, const struct object_view *view, struct observable value) {
    struct claim claim;
    claim_read(&claim, &view->item);
    for (size_t i = 0; i < view->item.observable_count; i++) {
        const struct observable held = view->item.observables[i];
        if (held.kind != value.kind || !bytes_equal(held.value, value.value)) continue;
        return claim_says(&claim, i) == VERDICT_REPORTED && !versions_superseded(engine, view);
    }
    return false;
}

/* The agencies that report one value. */
struct reporters {
    unsigned weight; /* of those whose report is their own, as far as min_sources needs it */
    unsigned count;
    uint64_t ids[MET_MAX]; /* the first bytes */
    uint64_t counted;      /* a bit for each that is in `weight`; the others only passed a list on */
};

static unsigned reporter_of(const struct reporters *reporters, const uint8_t *author) {
    unsigned at = 0;
    while (at < reporters->count && reporters->ids[at] != get_be64(author)) at++;
    return at;
}

static void reporter_add(struct engine *engine, struct reporters *reporters, const struct object_view *view,
                         struct observable value) {
    const struct quarantine_object object = {&view->head, view->author, view->cursor, &view->item};
    const unsigned at = reporter_of(reporters, view->author);
    if (at == MET_MAX || (reporters->counted >> at & 1) || !reports(engine, view, value) ||
        quarantine_range(engine, &object).reason)
        return;
    if (at == reporters->count) reporters->ids[reporters->count++] = get_be64(view->author);
    if (quarantine_of(engine)->passed_on && quarantine_of(engine)->passed_on(engine, view)) return;
    if (originals_shared(engine, view) || originals_repeated(engine, view)) return;
    reporters->counted |= 1ull << at;
    reporters->weight += weight_of(engine, view->author);
}

static void reporters_find(struct engine *engine, struct observable value, struct reporters *out) {
    struct quarantine *all = quarantine_of(engine);
    struct walk walk = {.engine = engine, .depth = WALK_OBJECTS, .backwards = true};
    struct object_view other;
    /* Whatever else changes who counts writes a tombstone or a fence. All three numbers only grow. */
    const struct crowd_key key = {claim_key(engine, value),
                                  claims_end(engine) + tombstones_of(engine)->last + engine->facts_changes};
    const bool settled = !all->fence && !recalls_of(engine)->writing;
    if (settled && crowds_get(&all->reporters, key, out, sizeof *out)) return;
    out->weight = out->count = 0;
    out->counted = 0;
    walk_find(&walk, value);
    const size_t count = walk.among->count;
    while (count > 1 && out->weight < quarantine_min_sources(engine) && walk_next(&walk, &other))
        reporter_add(engine, out, &other, value);
    if (walk_end(&walk) == OK && settled && count > CROWD_MIN) crowds_put(&all->reporters, key, out, sizeof *out);
}

bool quarantine_confirmed(struct engine *engine, const uint8_t author[static AGENCY_ID_BYTES], struct observable value) {
    struct reporters reporters;
    const unsigned needed = quarantine_min_sources(engine), own = weight_of(engine, author);
    if (own >= needed) return true;
    reporters_find(engine, value, &reporters);
    /* The author counts, unless its report was met. */
    const bool met = reporter_of(&reporters, author) < reporters.count || reporters.count == MET_MAX;
    return reporters.weight + (met ? 0 : own) >= needed;
}

/* Called when an item is removed. If other objects contain one of its values, that value may now have fewer reporting agencies than
   the policy requires for blocking, so this schedules a reset of the consumers. */
void quarantine_unconfirmed(struct engine *engine, const struct item *item) {
    struct quarantine *all = quarantine_of(engine);
    uint64_t cursors[2];
    for (size_t i = 0; i < item->observable_count && all->fence_due_ms == 0; i++)
        if (store_find_value(engine->store, item->observables[i], cursors, 2) > 1)
            all->fence_due_ms = engine_monotonic_ms(engine) + FENCE_MS;
    all->survey.stale = true;
}

/* --- counting, in the background, the objects that have too few sources --- */

static struct quarantine_entry *entry_of(struct engine *engine, const uint8_t *agency_id, struct quarantine_source **source) {
    *source = quarantine_source(engine, agency_id);
    for (size_t i = *source ? (*source)->count : 0; i > 0; i--) {
        struct quarantine_entry *entry = &(*source)->entries[i - 1];
        if (entry->reason == QUARANTINE_SOURCES && entry->state == QUARANTINE_WAITS) return entry;
    }
    return NULL;
}

static void object_sources_count(struct engine *engine, const struct object_view *view) {
    const struct quarantine_object object = {&view->head, view->author, view->cursor, &view->item};
    struct quarantine_source *source;
    const uint64_t cursor = view->cursor;
    if (quarantine_verdict(engine, &object).reason != QUARANTINE_SOURCES) {
        /* this object has enough sources itself, but it may be the missing second source of a quarantined object, so the
           quarantined objects must be counted again */
        quarantine_of(engine)->survey.stale = true;
        return;
    }
    struct quarantine_entry *entry = entry_of(engine, view->author, &source);
    if (!source) return;
    if (!entry) entry = quarantine_entry_new(engine, source, QUARANTINE_SOURCES, cursor);
    if (!entry) return;
    if (source->waiting++ == 0) entry->first = cursor;
    if (cursor > entry->last) entry->last = cursor;
    if (source->waiting > entry->objects) entry->objects = source->waiting;
    entry->changed = source->changed = quarantine_of(engine)->changed = true;
}

/* Ends a full count of the objects with too few sources: stores the counts in the quarantine entries. */
static void survey_end(struct engine *engine, uint64_t now_ms) {
    struct store_batch *batch = store_batch_new(engine->store);
    for (size_t i = 0; i < quarantine_of(engine)->count; i++) {
        struct quarantine_source *source;
        struct quarantine_entry *entry = entry_of(engine, quarantine_of(engine)->sources[i]->agency_id, &source);
        if (entry) entry->census.from = 0; /* other objects may wait now */
        if (entry && source->waiting == 0) quarantine_drop(source, batch, entry);
        if (entry && source->waiting > 0 && entry->objects != source->waiting) {
            entry->objects = source->waiting;
            entry->changed = source->changed = quarantine_of(engine)->changed = true;
        }
    }
    quarantine_stored(engine, batch);
    store_commit(engine->store, batch, 0);
    quarantine_of(engine)->survey.whole = true;
    uint64_t rest_ms = (now_ms - quarantine_of(engine)->survey.began_ms) * SURVEY_REST;
    quarantine_of(engine)->survey.again_ms = now_ms + (rest_ms > SURVEY_AGAIN_MS ? rest_ms : SURVEY_AGAIN_MS);
}

void quarantine_survey(struct engine *engine, uint64_t now_ms) {
    struct quarantine_survey *survey = &quarantine_of(engine)->survey;
    struct object_view view;
    if (quarantine_min_sources(engine) < 2 || now_ms < survey->due_ms || engine->replaying) return;
    if (survey->whole && survey->stale && now_ms >= survey->again_ms) {
        *survey = (struct quarantine_survey){.began_ms = now_ms};
        for (size_t i = 0; i < quarantine_of(engine)->count; i++) quarantine_of(engine)->sources[i]->waiting = 0;
    }
    if (survey->began_ms == 0) survey->began_ms = now_ms;
    struct walk walk = {
        .engine = engine, .depth = WALK_OBJECTS, .after = survey->at, .past_damage = true, .items_max = SURVEY_ITEMS};
    while (walk_next(&walk, &view)) object_sources_count(engine, &view);
    survey->stale |= walk_end(&walk) != OK;
    survey->at = walk.after;
    const bool more = !walk.done;
    if (!more && !survey->whole) survey_end(engine, now_ms);
    survey->due_ms = now_ms + (more ? SURVEY_EVERY_MS : 1000);
    engine_wake_at(engine, survey->due_ms);
}
