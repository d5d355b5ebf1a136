#include "node/engine/holdings/blocking/stale.h"

#include "crypto/units.h"
#include "node/engine/holdings/blocking/claims.h"
#include "node/engine/holdings/blocking/quarantine.h"
#include "node/engine/holdings/objects/list_note.h"
#include "node/engine/holdings/objects/stored.h"
#include "node/engine/base/runtime/runtime.h"

#include <sys/param.h>

unsigned stale_days(const struct policy_settings *policy, enum observable_kind kind) {
    static const unsigned defaults[OBSERVABLE_KIND_COUNT] = {
        [OBSERVABLE_IPV4] = 90, [OBSERVABLE_IPV6] = 90, [OBSERVABLE_URL] = 180, [OBSERVABLE_DOMAIN] = 365};
    return policy->stale.given ? policy->stale.days[kind] : defaults[kind];
}

/* The fewest days after which some kind of value goes stale; 0: none does. */
static unsigned days_least(const struct engine *engine) {
    unsigned least = 0;
    for (size_t kind = 0; kind < OBSERVABLE_KIND_COUNT; kind++) {
        const unsigned days = stale_days(&engine->policy, (enum observable_kind)kind);
        if (days != 0 && (least == 0 || days < least)) least = days;
    }
    return least;
}

static uint64_t today(const struct engine *engine) { return engine_wall_ms(engine) / DAY_MS; }
/* The first day on which a report of that time is stale. */
static uint64_t end_day(uint64_t since_ms, unsigned days) { return since_ms / DAY_MS + days + 1; }

/* --- one report --- */

bool stale_by_date(const struct policy_settings *policy, const struct item *item, uint64_t now_ms) {
    struct claim claim;
    bool read = false;
    for (size_t i = 0; claim_possible(item) && item->valid_until_ms == 0 && i < item->observable_count; i++) {
        const unsigned days = stale_days(policy, item->observables[i].kind);
        if (days == 0 || (!read && end_day(claim_dated_least_ms(item), days) > now_ms / DAY_MS)) continue;
        if (!read) claim_read(&claim, item);
        read = true;
        if (claim.until_ms != 0 || claim.dated_ms == 0) return false;
        if (claim_says(&claim, i) == VERDICT_REPORTED && end_day(claim.dated_ms, days) <= now_ms / DAY_MS) return true;
    }
    return false;
}

/* Does the report still block today? Then consumers must hear of the day on which it stops. */
static bool lasts_until(struct engine *engine, uint64_t day) {
    struct stale *stale = stale_of(engine);
    if (day <= today(engine)) return false;
    if (stale->due_day == 0 || day < stale->due_day) {
        stale->due_day = day;
        engine_wake_at(engine, 0);
    }
    return true;
}

/* A sighting may be recalled, and a renewal's row may give way, so they are relied on for a day at a time. */
static bool is_confirmed(struct engine *engine, const struct object_view *view, unsigned days) {
    const struct stale *stale = stale_of(engine);
    return ((stale->renewed_ms && end_day(stale->renewed_ms(engine, view), days) > today(engine)) ||
            (stale->sighted_ms && end_day(stale->sighted_ms(engine, view), days) > today(engine))) &&
           lasts_until(engine, today(engine) + 1);
}

bool stale_is(struct engine *engine, const struct object_view *view, const struct claim *claim, enum observable_kind kind) {
    const struct page_head *head = &view->head;
    const unsigned days = stale_days(&engine->policy, kind);
    struct claim read;
    if (days == 0 || view->item.valid_until_ms != 0) return false;
    if (list_note_in_edition(engine, head)) {
        if (!engine->policy.stale.given || lasts_until(engine, end_day(head->arrived_ms, days))) return false;
    } else if (!claim && lasts_until(engine, end_day(MIN(claim_dated_least_ms(&view->item), head->arrived_ms), days))) {
        return false;
    }
    if (!claim) claim_read(&read, &view->item);
    if (!claim) claim = &read;
    const uint64_t dated_ms = claim->dated_ms ? claim->dated_ms : head->rank.seq != 0 ? head->rank.written_ms : head->arrived_ms;
    if (claim->until_ms != 0 || lasts_until(engine, end_day(MIN(dated_ms, head->arrived_ms), days))) return false;
    return !is_confirmed(engine, view, days);
}

/* --- a report that blocks again --- */

/* Is a value of the object stale, that would not be if it was in use at `used_ms`? */
static bool revives(struct engine *engine, uint64_t cursor, uint64_t used_ms) {
    struct object_view view;
    SCOPED struct buf copy = {0};
    bool found = false;
    const bool stored = object_copy_at(engine, &view, &copy, cursor) == OK && claim_possible(&view.item);
    for (size_t i = 0; stored && !found && i < view.item.observable_count; i++) {
        const enum observable_kind kind = view.item.observables[i].kind;
        if (i > 0 && kind == view.item.observables[i - 1].kind) continue;
        found = end_day(used_ms, stale_days(&engine->policy, kind)) > today(engine) && stale_is(engine, &view, NULL, kind);
    }
    return found;
}

void stale_renewed(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq, uint32_t index,
                   uint64_t before_ms) {
    struct stale *stale = stale_of(engine);
    const unsigned days = days_least(engine);
    uint64_t cursor;
    uint32_t items;
    if (days == 0 || stale->revived || end_day(before_ms, days) > today(engine)) return;
    const struct read_mark mark = store_read_mark(engine->store);
    stale->revived = !store_block(engine->store, node_id, seq, &cursor, &items) ||
                     (index < items && revives(engine, cursor + index, engine_wall_ms(engine)));
    store_read_excuse(engine->store, mark);
}

bool stale_revived_by(struct engine *engine, struct bytes id, uint64_t seen_ms) {
    for (size_t i = stored_versions(engine, id).count; i-- > 0;) {
        const struct stored_versions stored = stored_versions(engine, id);
        if (i < stored.count && revives(engine, stored.list[i].cursor, seen_ms)) return true;
    }
    return false;
}

/* --- telling consumers --- */

void stale_terms_put(struct buf *out, const struct engine *engine) {
    buf_put_u8(out, engine->policy.stale.given);
    for (size_t kind = 0; kind < OBSERVABLE_KIND_COUNT; kind++)
        buf_put_u32(out, stale_days(&engine->policy, (enum observable_kind)kind));
}

bool stale_due(struct engine *engine, uint64_t stored_day) {
    struct stale *stale = stale_of(engine);
    if (stored_day != 0 && (stale->due_day == 0 || stored_day < stale->due_day)) stale->due_day = stored_day;
    const bool come = stale->due_day != 0 && stale->due_day <= today(engine);
    if (come) stale->due_day = 0;
    stale->stored_day = stale->due_day;
    return come;
}

void stale_work(struct engine *engine) {
    struct stale *stale = stale_of(engine);
    const uint64_t now_ms = engine_monotonic_ms(engine);
    if (days_least(engine) == 0) return;
    if (stale->day != today(engine) || stale->due_day != stale->stored_day) {
        const bool same_day = stale->day == today(engine);
        stale->day = today(engine);
        const enum err err = same_day ? quarantine_terms_tell(engine) : quarantine_terms(engine);
        if (err != OK) engine_fail(engine, "the day on which reports go stale cannot be stored: %s", err_text(err));
        engine_wake_at(engine, 0);
    }
    if (stale->revived && now_ms >= stale->revived_ms) {
        stale->revived = false;
        stale->revived_ms = now_ms + STALE_REVIVED_MS;
        quarantine_of(engine)->fence = true;
        engine_wake_at(engine, 0);
    }
    engine_wake_at(engine, stale->revived ? stale->revived_ms : now_ms + DAY_MS - engine_wall_ms(engine) % DAY_MS);
}
