/* Counts previously stored objects in the background, one page at a time:
   - once, the objects that an older version stored. They show the usual volume of each partner, so that a jump is detected from the
     first day.
   - after the lists' flagged values or this agency's profile have changed, the stored objects that must now wait.
   A walk that a restart interrupted begins again. Volumes then count some objects twice, which makes the limits a little more
   lenient. */
#include "crypto/units.h"
#include "node/engine/holdings/objects/walk.h"
#include "node/engine/base/policy/constituency.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/base/clock.h"
#include "node/engine/holdings/blocking/quarantine.h"
#include "node/engine/holdings/blocking/neverblock.h"
#include "node/engine/holdings/recall/recalls.h"

#define EVERY_MS   20
#define STEP_BYTES 1     /* one page */
#define OWN_PAGES  32    /* that a step may pass over besides; only a page's first item tells whether it has a kept list */
#define RETRY_MS   10000 /* the count waits in front of damage, or what lies there would never be held */

static void scan_begin(struct engine *engine, bool volumes, bool flags) {
    struct quarantine_walk *walk = &quarantine_of(engine)->walk;
    walk->volumes |= volumes;
    walk->flags |= flags;
    walk->at = 0;
    walk->end = last_cursor(engine);
    if (flags) quarantine_flags_begin(engine);
}

void quarantine_rescan(struct engine *engine) {
    scan_begin(engine, false, true);
    quarantine_of(engine)->fence |= last_cursor(engine) > 0;
}

/* Starts a scan for values in doubt, if the never-block lists or the profile have changed since the last one. */
static void lists_look(struct engine *engine) {
    struct quarantine_walk *walk = &quarantine_of(engine)->walk;
    const struct lists *lists = neverblock_of(engine)->lists;
    SCOPED struct buf counted = {0};
    const uint64_t stamp = neverblock_of(engine)->stamp + constituency_stamp(engine);
    if (walk->lists_known && walk->stamp == stamp) return;
    walk->lists_known = true;
    walk->stamp = stamp;
    quarantine_profile_read(engine);
    const struct lists *profile = quarantine_of(engine)->profile;
    const struct bytes nothing = bytes_of(NULL, 0);
    memset(walk->lists, 0, sizeof walk->lists);
    if (lists_flags(lists) || profile)
        hash_of(walk->lists, "comity-held-lists", lists_flags(lists) ? lists_compact(lists) : nothing,
                profile ? lists_compact(profile) : nothing);
    bool found;
    const enum err err = rows_get(engine->store, ROW_KEY(ROW_QUARANTINE_LISTS), &counted, &found);
    static const uint8_t none[HASH_BYTES];
    struct bytes before = found ? bytes_of_buf(&counted) : bytes_of(none, HASH_BYTES);
    if (err != OK || walk->flags || !bytes_equal(before, bytes_of(walk->lists, HASH_BYTES))) quarantine_rescan(engine);
}

enum err quarantine_walk_load(struct engine *engine) {
    bool seeded;
    const enum err err = rows_get(engine->store, ROW_KEY(ROW_VOLUME_SEEDED), NULL, &seeded);
    if (err == OK && !seeded) scan_begin(engine, true, false);
    return err;
}

static void item_count(struct engine *engine, const struct page_head *head, uint64_t cursor, const struct item *item) {
    const struct quarantine_walk *walk = &quarantine_of(engine)->walk;
    if (walk->flags) quarantine_flags(engine, head, cursor, item);
    struct quarantine_source *source =
        walk->volumes && !statement_is(item->type) ? quarantine_source(engine, head->agency_id) : NULL;
    if (!source) return;
    uint64_t day_ms = item->modified_ms > 0 && item->modified_ms < head->arrived_ms ? item->modified_ms : head->arrived_ms;
    volume_past(&source->volume, (uint32_t)(day_ms / DAY_MS), (uint32_t)item->observable_count);
    source->counted = true;
}

static void scan_end(struct engine *engine) {
    struct quarantine_walk *walk = &quarantine_of(engine)->walk;
    struct store_batch *batch = store_batch_new(engine->store);
    for (size_t i = 0; i < quarantine_of(engine)->count; i++)
        if (quarantine_of(engine)->sources[i]->counted) quarantine_volume_put(batch, quarantine_of(engine)->sources[i]);
    if (walk->volumes) rows_put(batch, ROW_KEY(ROW_VOLUME_SEEDED), bytes_of_text("1"));
    if (walk->flags) {
        quarantine_flags_end(engine, batch);
        rows_put(batch, ROW_KEY(ROW_QUARANTINE_LISTS), bytes_of(walk->lists, HASH_BYTES));
    }
    quarantine_stored(engine, batch);
    store_commit(engine->store, batch, 0);
    walk->volumes = walk->flags = false;
}

void quarantine_walk_pump(struct engine *engine, uint64_t now_ms) {
    struct quarantine_walk *walk = &quarantine_of(engine)->walk;
    struct object_view view;
    lists_look(engine);
    if (!walk->volumes && !walk->flags) return;
    if (now_ms < walk->due_ms) {
        engine_wake_at(engine, walk->due_ms);
        return;
    }
    struct walk step = {
        .engine = engine, .depth = WALK_STORED, .after = walk->at, .before = walk->end + 1, .bytes_max = STEP_BYTES};
    for (size_t passed = 0; walk_next(&step, &view);) {
        if (memcmp(view.author, engine->agency_id, AGENCY_ID_BYTES) != 0) {
            item_count(engine, &view.head, view.cursor, &view.item);
            continue;
        }
        walk_page_skip(&step);
        if (passed++ < OWN_PAGES) step.bytes_max = step.bytes + STEP_BYTES;
    }
    walk->due_ms = now_ms + (walk_end(&step) == OK ? EVERY_MS : RETRY_MS);
    walk->at = step.after;
    if (step.done)
        scan_end(engine);
    else
        engine_wake_at(engine, walk->due_ms);
}
