#include "node/engine/sharing/sources/worth.h"

#include "node/engine/sharing/inquiries/sighting_word.h"
#include "node/engine/holdings/objects/originals.h"
#include "node/engine/holdings/objects/walk.h"
#include "node/engine/sharing/sources/seen_here.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/values/observable.h"

#include <sys/param.h>

uint64_t worth_stamp(const struct engine *engine) { return seen_here_of(engine)->rows.next; }

void worth_begin(struct engine *engine, struct worth_tally *tally) {
    memset(tally->counts, 0, sizeof tally->counts);
    hashtable_clear(&tally->observed);
    hashtable_clear(&tally->counted);
    for (size_t i = 0; i < seen_here_of(engine)->rows.count; i++) {
        struct retro_seen seen;
        if (!retro_seen_read(&seen, records_at(&seen_here_of(engine)->rows, i))) continue;
        (void)hashtable_note(&tally->observed, seen_here_of(engine)->rows.rows[i].mark);
        (void)hashtable_note(&tally->observed, hashtable_hash(seen.value));
    }
}

void worth_free(struct worth_tally *tally) {
    hashtable_free(&tally->observed);
    hashtable_free(&tally->counted);
}

static bool has_value(const struct item *item, struct observable value) {
    for (size_t i = 0; i < item->observable_count; i++)
        if (item->observables[i].kind == value.kind && bytes_equal(item->observables[i].value, value.value)) return true;
    return false;
}

/* Another version of the indicator may have met the logs with another value. */
static bool was_observed(const struct worth_tally *tally, struct observable value) {
    SCOPED struct buf text = {0};
    observable_text(&text, value);
    const bool observed = hashtable_find(&tally->observed, hashtable_hash(bytes_of_buf(&text))) != NULL;
    return observed;
}

struct counted {
    uint64_t key;
    unsigned above; /* the level at which it counts, plus 1 */
};

/* Moves what is counted to this level, unless it counts at this one or a lower one already. `before`: its earlier `above`. */
static bool count_lowers(struct worth_tally *tally, uint64_t key, unsigned level, unsigned *before) {
    struct counted *counted = hashtable_put(&tally->counted, sizeof *counted, key);
    if (!counted || (counted->above != 0 && counted->above <= level + 1)) return false;
    *before = counted->above;
    counted->above = level + 1;
    return true;
}

/* Counts the value once for each source that reports it. The count is as secret as the stricter of the two objects, in the least
   secret such pair. */
static void value_count(struct engine *engine, struct worth_tally *tally, struct observable value, unsigned level, bool wrong) {
    struct walk walk = {.engine = engine, .depth = WALK_OBJECTS};
    struct object_view view;
    const uint64_t key = hashtable_hash(value.value) + wrong;
    unsigned before;
    if (!count_lowers(tally, key, level, &before)) return;
    walk_find(&walk, value);
    while (walk_next(&walk, &view)) {
        if (!bytes_equal_text(view.item.type, "indicator") || !has_value(&view.item, value) || view.item.revoked ||
            sources_harmless(&view.item) || originals_second(engine, &view))
            continue;
        const uint32_t source = sources_number(engine, view.author);
        const unsigned own = sources_level_of(engine, &view), both = MAX(level, own);
        if (source == UINT32_MAX ||
            !count_lowers(tally, key ^ hashtable_hash(bytes_of(view.author, AGENCY_ID_BYTES)), both, &before))
            continue;
        struct worth_count *counts = tally->counts[source];
        if (before != 0) --*(wrong ? &counts[before - 1].wrong : &counts[before - 1].seen);
        ++*(wrong ? &counts[both].wrong : &counts[both].seen);
    }
    if (walk_end(&walk) != OK) engine_notice(engine, "the sources of a sighted value cannot be read");
}

void worth_hear(struct engine *engine, struct worth_tally *tally, const struct object_view *view, unsigned level, bool sighted) {
    const struct item *item = &view->item;
    const uint32_t source = sources_number(engine, view->author);
    const unsigned kinds = sighted ? sighting_own_kinds(engine, view) : 0;
    const bool met = tally->observed.count > 0 && hashtable_find(&tally->observed, store_id_mark(engine->store, item->id));
    if (source != UINT32_MAX && tally->counts[source][level].began == 0) tally->counts[source][level].began = view->cursor;
    for (size_t i = 0; (met || kinds != 0) && i < item->observable_count; i++) {
        if (observable_doubles(item, i)) continue;
        if ((kinds >> SIGHTING_SEEN & 1) || (met && was_observed(tally, item->observables[i])))
            value_count(engine, tally, item->observables[i], level, false);
        if (kinds >> SIGHTING_FALSE_POSITIVE & 1) value_count(engine, tally, item->observables[i], level, true);
    }
}

static uint64_t began_of(const struct worth_tally *tally, uint32_t source, unsigned level) {
    uint64_t began = UINT64_MAX;
    for (unsigned below = 0; below <= level; below++)
        if (tally->counts[source][below].began != 0) began = MIN(began, tally->counts[source][below].began);
    return began;
}

/* The words on one value. A source is not ahead of one that had not begun yet. */
static void value_judge(struct source_record *records, const struct worth_tally *tally, const struct word *words, size_t count,
                        unsigned level) {
    const struct word *first = NULL, *last = NULL;
    bool shared = false, ahead = false;
    for (const struct word *each = words; each < words + count; each++) {
        if (!word_reports(each, level)) continue;
        records[each->source].worth.values += !last || last->source != each->source;
        shared |= last && last->source != each->source;
        if (!first || each->cursor < first->cursor) first = each;
        last = each;
    }
    if (!first) return;
    for (const struct word *each = words; shared && each < words + count; each++)
        ahead |= word_reports(each, level) && each->source != first->source && began_of(tally, each->source, level) < first->cursor;
    records[first->source].worth.only += !shared;
    records[first->source].worth.first += ahead;
}

void worth_count(struct source_record *records, size_t record_count, const struct worth_tally *tally, const struct word *words,
                 size_t word_count, unsigned level, uint64_t sample) {
    for (size_t from = 0, to = 0; from < word_count; from = to) {
        while (to < word_count && words[to].value == words[from].value) to++;
        value_judge(records, tally, words + from, to - from, level);
    }
    for (size_t i = 0; i < record_count; i++) {
        struct source_worth *worth = &records[i].worth;
        *worth = (struct source_worth){worth->values * sample, worth->only * sample, worth->first * sample, .sample = sample};
        for (unsigned below = 0; below <= level; below++) {
            worth->seen += tally->counts[i][below].seen;
            worth->wrong += tally->counts[i][below].wrong;
        }
    }
}
