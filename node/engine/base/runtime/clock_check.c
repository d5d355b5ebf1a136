#include "crypto/units.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/json/document_put.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* The stored clock state has 1 + 8 + 8 + 8 bytes: how the clock was last confirmed to be right, the wall time and the monotonic
   time of that confirmation, and how long the clock has been unconfirmed. */
#define LOOK_MS 1000
#define KEEP_MS 600000

enum { KEPT_NOT, KEPT_CONFIRMED, KEPT_BY_PERSON };

void clock_apart_text(char *out, size_t size, int64_t ahead_ms) {
    static const struct {
        uint64_t ms;
        const char *name;
    } units[] = {{24 * 60 * MINUTE_MS, "day"}, {60 * MINUTE_MS, "hour"}, {MINUTE_MS, "minute"}};
    uint64_t apart_ms = (uint64_t)llabs(ahead_ms);
    size_t unit = 0;
    while (unit < 2 && apart_ms < 2 * units[unit].ms) unit++;
    unsigned long long count = (apart_ms + units[unit].ms / 2) / units[unit].ms;
    snprintf(out, size, "%llu %s%s %s", count, units[unit].name, count == 1 ? "" : "s", ahead_ms < 0 ? "behind" : "ahead");
}

static void reason_write(struct clock_check *check) {
    const struct clocks *clocks = &check->clocks;
    char apart[64];
    clock_apart_text(apart, sizeof apart, -clocks->partners_ms);
    switch (clocks->why) {
    case CLOCKS_SILENT:
        snprintf(check->reason, sizeof check->reason, "%u partners have reported their time since the start, which is too few",
                 clocks->told);
        break;
    case CLOCKS_APART:
        snprintf(check->reason, sizeof check->reason, "it is %s, by the clocks of %u of %u partners", apart, clocks->differ,
                 clocks->told);
        break;
    case CLOCKS_AGREED:
        snprintf(check->reason, sizeof check->reason, "%u of %u partners that report their time agree with it",
                 clocks->told - clocks->differ, clocks->told);
        break;
    case CLOCKS_STEADY:
        snprintf(check->reason, sizeof check->reason, "it has run steadily for a day, and partners cannot confirm it");
        break;
    case CLOCKS_SETTLED:
        snprintf(check->reason, sizeof check->reason, "it was confirmed before, and nobody has set it since");
        break;
    case CLOCKS_BY_PERSON: snprintf(check->reason, sizeof check->reason, "an operator confirmed it"); break;
    }
}

static void last_load(struct engine *engine, struct clock_check *check, struct clocks *clocks) {
    SCOPED struct buf value = {0};
    /* Without its last readings the clock has to prove itself anew. */
    if (rows_get(engine->store, ROW_KEY(ROW_CLOCK_CHECK), &value, NULL) != OK) buf_clear(&value);
    if (value.size == sizeof check->kept) memcpy(check->kept, value.data, sizeof check->kept);
    if (check->kept[0] != KEPT_NOT)
        clocks_resume(clocks, get_be64(check->kept + 1), get_be64(check->kept + 9), check->kept[0] == KEPT_BY_PERSON);
    clocks->waited_ms = get_be64(check->kept + 17);
    check->kept_ms = engine_monotonic_ms(engine);
    check->loaded = true;
}

static void last_keep(struct engine *engine, struct clock_check *check, uint64_t wall_ms, uint64_t monotonic_ms) {
    struct store_batch *batch = store_batch_new(engine->store);
    /* Save the time at which the clock was last known to be right only while it is known to be right, so that a temporarily wrong
       clock does not overwrite that record. */
    if (check->clocks.confirmed) {
        check->kept[0] = check->clocks.by_person ? KEPT_BY_PERSON : KEPT_CONFIRMED;
        put_be64(check->kept + 1, wall_ms);
        put_be64(check->kept + 9, monotonic_ms);
    }
    put_be64(check->kept + 17, check->clocks.waited_ms);
    rows_put(batch, ROW_KEY(ROW_CLOCK_CHECK), bytes_of(check->kept, sizeof check->kept));
    store_commit(engine->store, batch, 0);
    check->kept_ms = monotonic_ms;
}

static void verdict_tell(struct engine *engine, struct clock_check *check) {
    const struct clocks *clocks = &check->clocks;
    if (!clocks->confirmed && !check->told && clocks->why == CLOCKS_APART)
        engine_notice(engine, "this node's clock is not confirmed: %s. Expired data is not erased until it is", check->reason);
    if (clocks->confirmed && check->told) engine_notice(engine, "this node's clock is confirmed again: %s", check->reason);
    check->told = !clocks->confirmed && (check->told || clocks->why == CLOCKS_APART);
}

/* Notifies the operator of each partner whose clock differs from this node's, provided that this node's clock is known to be
   right. */
static void tell_partners(struct engine *engine, struct clock_check *check) {
    for (size_t i = 0; i < check->clocks.word_count; i++) {
        const struct clocks_report *word = &check->clocks.words[i];
        int64_t ahead_ms;
        char apart[64];
        bool wrong = clocks_report_ahead(&check->clocks, word, &ahead_ms) && !clocks_alike(ahead_ms) && check->clocks.confirmed;
        clock_apart_text(apart, sizeof apart, ahead_ms);
        if (wrong && !check->wrong[i])
            engine_notice(engine, "the clock of %s is %s of this node's, which is confirmed: tell them",
                          engine_agency_name(engine, word->agency_id), apart);
        check->wrong[i] = wrong;
    }
}

void clock_wrong_text(struct engine *engine, char *out, size_t size) {
    const struct clock_check *check = clock_check(engine);
    size_t used = 0;
    out[0] = 0;
    for (size_t i = 0; i < check->clocks.word_count && used < size; i++) {
        int64_t ahead_ms;
        char apart[64];
        if (!check->wrong[i]) continue;
        clocks_report_ahead(&check->clocks, &check->clocks.words[i], &ahead_ms);
        clock_apart_text(apart, sizeof apart, ahead_ms);
        int more = snprintf(out + used, size - used, "%s%s %s", used ? ", " : "",
                            engine_agency_name(engine, check->clocks.words[i].agency_id), apart);
        used += more > 0 ? (size_t)more : 0;
    }
}

static void clocks_review(struct engine *engine, struct clock_check *check, bool vouched) {
    uint64_t monotonic_ms = engine_monotonic_ms(engine), wall_ms = engine_wall_ms(engine);
    struct clocks *clocks = gossip_clocks(engine->gossip, wall_ms, monotonic_ms);
    bool before = check->clocks.confirmed, first = !check->loaded;
    if (first) last_load(engine, check, clocks);
    if (vouched) clocks_vouch(clocks);
    if (first || vouched) clocks_evaluate(clocks, wall_ms, monotonic_ms, engine->name_count);
    check->clocks = *clocks;
    check->looked_ms = monotonic_ms;
    reason_write(check);
    if ((check->clocks.confirmed && !before) || vouched || monotonic_ms - check->kept_ms >= KEEP_MS)
        last_keep(engine, check, wall_ms, monotonic_ms);
    verdict_tell(engine, check);
    tell_partners(engine, check);
}

const struct clock_check *clock_check(struct engine *engine) {
    struct clock_check *check = &engine->clock_check;
    bool fresh = check->loaded && engine_monotonic_ms(engine) - check->looked_ms < LOOK_MS;
    if (!fresh || clocks_jumped(&check->clocks, engine_wall_ms(engine), engine_monotonic_ms(engine)))
        clocks_review(engine, check, false);
    return check;
}

uint64_t clock_erase_ms(struct engine *engine) {
    return clocks_erase_ms(&clock_check(engine)->clocks, engine_wall_ms(engine), engine_monotonic_ms(engine));
}

uint64_t clock_earliest_ms(struct engine *engine) {
    uint64_t wall_ms = engine_wall_ms(engine), monotonic_ms = engine_monotonic_ms(engine);
    /* called for its side effect: it makes sure that the core knows whether the clock was confirmed to be right, as saved by the
       node's last run */
    (void)clock_check(engine);
    return clocks_earliest_ms(gossip_clocks(engine->gossip, wall_ms, monotonic_ms), wall_ms, monotonic_ms);
}

void clock_confirm(struct engine *engine) { clocks_review(engine, &engine->clock_check, true); }
