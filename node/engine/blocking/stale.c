#include "node/engine/blocking/stale.h"

#include "crypto/units.h"
#include "node/engine/blocking/quarantine.h"
#include "node/engine/memory/list_facts.h"
#include "node/engine/objects/list_note.h"
#include "node/engine/policy/kept.h"
#include "node/engine/runtime/carried.h"
#include "node/engine/runtime/runtime.h"
#include "node/formats/values/own_list.h"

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
static bool over(const struct engine *engine, uint64_t since_ms, unsigned days) { return since_ms / DAY_MS + days < today(engine); }

bool stale_is(struct engine *engine, const struct object_view *view, uint64_t dated_ms, enum observable_kind kind) {
    const unsigned days = stale_days(&engine->policy, kind);
    if (days == 0) return false;
    /* An archive arrives on one day, and is as old as its own dates say. */
    if (dated_ms != 0 && own_list_is(kept_list(&view->item), engine->agency_id)) return over(engine, dated_ms, days);
    if (!over(engine, view->head.arrived_ms, days)) return false;
    if (!engine->policy.stale.given && list_note_in_edition(engine, &view->head)) return false;
    return !stale_of(engine)->renewed_ms || over(engine, stale_of(engine)->renewed_ms(engine, view), days);
}

void stale_renewed(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq, uint64_t before_ms) {
    const unsigned days = days_least(engine);
    struct page_head head;
    uint64_t cursor;
    uint32_t items;
    if (days == 0 || !over(engine, before_ms, days)) return;
    const bool known =
        store_block(engine->store, node_id, seq, &cursor, &items) && store_page_head(engine->store, cursor, &head) == OK;
    stale_of(engine)->revived |= !known || over(engine, head.arrived_ms, days);
}

/* May any stored report be stale today? What a one-way link carries is as old as it was at the outer node. */
static bool any_possible(const struct engine *engine) {
    const unsigned days = days_least(engine);
    struct page_head first;
    if (days == 0) return false;
    if (list_row_find(engine, own_list(engine->agency_id))) return true;
    const enum err err = store_page_head(engine->store, 1, &first);
    return err != ERR_NOT_FOUND && (err != OK || carried_of(engine)->author_count > 0 || over(engine, first.arrived_ms, days));
}

void stale_terms_put(struct buf *out, const struct engine *engine) {
    if (!any_possible(engine)) return;
    buf_put_u64(out, today(engine));
    for (size_t kind = 0; kind < OBSERVABLE_KIND_COUNT; kind++)
        buf_put_u32(out, stale_days(&engine->policy, (enum observable_kind)kind));
}

void stale_work(struct engine *engine) {
    struct stale *stale = stale_of(engine);
    const uint64_t now_ms = engine_monotonic_ms(engine);
    if (days_least(engine) == 0) return;
    if (stale->day != today(engine)) {
        stale->day = today(engine);
        const enum err err = quarantine_terms(engine);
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
