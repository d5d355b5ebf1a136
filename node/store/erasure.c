#include "node/store/erasure.h"

#include "node/store/compaction.h"

#include <string.h>

#define GAP_BYTES   (24ull * 1024 * 1024) /* places with less between them are rewritten together: each costs about so much alone */
#define BOUND_BYTES 32
/* RocksDB compacts a range only down to the last level that has a key in it, and a deletion that stops above the last level stays
   in its file. In the index that would keep the hash. So a range there is wide enough to have other keys at every level, and a
   small index is rewritten whole. */
#define INDEX_MARGIN      (1ull << 53)
#define INDEX_SMALL_BYTES (64ull * 1024 * 1024)

static int key_compare(struct bytes a, struct bytes b) {
    size_t both = a.size < b.size ? a.size : b.size;
    int order = both > 0 ? memcmp(a.data, b.data, both) : 0;
    return order != 0 ? order : (a.size > b.size) - (a.size < b.size);
}

/* What stands before the place in the family's keys; null: its keys have no places. */
static const char *place_prefix(enum rocks_family family) {
    return family == ROCKS_DEFAULT ? ROCKS_SUMMARY_PREFIX : family == ROCKS_INDEX || family == ROCKS_PAGES ? "" : NULL;
}

static void place_add(struct erasure_range *range, uint64_t place) {
    size_t at = range->whole ? 0 : range->place_count;
    while (at > 0 && range->places[at - 1] > place) at--;
    if (at > 0 && range->places[at - 1] == place) return;
    range->whole |= range->place_count == ERASURE_PLACES_MAX;
    if (range->whole) return;
    memmove(range->places + at + 1, range->places + at, (range->place_count++ - at) * sizeof place);
    range->places[at] = place;
}

static void range_widen(struct erasure_range *range, struct bytes key) {
    if (!range->used || key_compare(key, bytes_of(range->low, range->low_bytes)) < 0) {
        memcpy(range->low, key.data, key.size);
        range->low_bytes = key.size;
    }
    if (!range->used || key_compare(key, bytes_of(range->high, range->high_bytes)) > 0) {
        memcpy(range->high, key.data, key.size);
        range->high_bytes = key.size;
    }
    range->used = true;
}

bool erasure_add(struct erasure *erasure, enum rocks_family family, struct bytes key) {
    struct erasure_range *range = &erasure->ranges[family];
    const char *prefix = place_prefix(family);
    if (key.size > ERASURE_KEY_BYTES_MAX) return false;
    range_widen(range, key);
    range->whole |= !prefix || key.size < strlen(prefix) + 8 || key.size >= BOUND_BYTES;
    if (!range->whole) place_add(range, get_be64(key.data + strlen(prefix)));
    return true;
}

void erasure_join(struct erasure *into, const struct erasure *from) {
    for (int family = 0; family < ROCKS_FAMILY_COUNT; family++) {
        const struct erasure_range *range = &from->ranges[family];
        if (!range->used) continue;
        range_widen(&into->ranges[family], bytes_of(range->low, range->low_bytes));
        range_widen(&into->ranges[family], bytes_of(range->high, range->high_bytes));
        into->ranges[family].whole |= range->whole;
        for (size_t i = 0; i < range->place_count; i++) place_add(&into->ranges[family], range->places[i]);
    }
}

bool erasure_empty(const struct erasure *erasure) {
    for (int family = 0; family < ROCKS_FAMILY_COUNT; family++)
        if (erasure->ranges[family].used) return false;
    return true;
}

/* Flushes and compactions that failed since the store was opened. False: RocksDB does not tell. */
static bool failures_count(struct rocks *rocks, uint64_t *count) {
    return rocksdb_property_int(rocks->db, "rocksdb.background-errors", count) == 0;
}

/* A key before all keys of this place, or with `after` one behind them. */
static struct bytes bound_of(uint8_t out[static BOUND_BYTES], const char *prefix, uint64_t place, bool after) {
    const size_t size = strlen(prefix);
    memset(out, 0xff, BOUND_BYTES);
    for (size_t i = 0; i < size; i++) out[i] = (uint8_t)prefix[i];
    put_be64(out + size, place);
    return bytes_of(out, after ? BOUND_BYTES : size + 8);
}

static uint64_t bytes_between(struct rocks *rocks, enum rocks_family family, struct bytes low, struct bytes high) {
    const char *first = (const char *)low.data, *last = (const char *)high.data;
    uint64_t bytes = 0;
    char *error = NULL;
    rocksdb_approximate_sizes_cf(rocks->db, rocks->families[family], 1, &first, &low.size, &last, &high.size, &bytes, &error);
    return rocks_err(error, NULL) == OK ? bytes : 0;
}

static bool places_compact(struct rocks *rocks, enum rocks_family family, const struct erasure_range *range) {
    const char *prefix = place_prefix(family);
    const uint64_t margin = family == ROCKS_INDEX ? INDEX_MARGIN : 0;
    uint8_t low[BOUND_BYTES], high[BOUND_BYTES];
    for (size_t first = 0, last = 0; last < range->place_count; last++) {
        const uint64_t from = range->places[first] > margin ? range->places[first] - margin : 0;
        const uint64_t to = range->places[last] < UINT64_MAX - margin ? range->places[last] + margin : UINT64_MAX;
        const struct bytes end = bound_of(high, prefix, to, true);
        if (last + 1 < range->place_count &&
            bytes_between(rocks, family, end, bound_of(low, prefix, range->places[last + 1], false)) < GAP_BYTES)
            continue;
        if (!compaction_range(rocks, family, bound_of(low, prefix, from, false), end)) return false;
        first = last + 1;
    }
    return true;
}

static bool index_whole(struct rocks *rocks, enum rocks_family family, const struct erasure_range *range) {
    uint8_t low[BOUND_BYTES], high[BOUND_BYTES];
    if (family != ROCKS_INDEX || !range->used) return false;
    return range->whole ||
           bytes_between(rocks, family, bound_of(low, "", 0, false), bound_of(high, "", UINT64_MAX, true)) < INDEX_SMALL_BYTES;
}

/* Compacts the ranges. False: some of it failed, and old bytes may still stand in files. */
static bool ranges_compact(struct rocks *rocks, const struct erasure *erasure) {
    uint64_t failed_before, failed_after;
    bool sound = true;
    if (!failures_count(rocks, &failed_before)) return false;
    /* ROCKS_DEFAULT comes last. Its files often only move, and where a full disk fails a move, RocksDB takes no more writes; after
       a failed rewrite it does. */
    for (int turn = 1; turn <= ROCKS_FAMILY_COUNT; turn++) {
        const enum rocks_family family = (enum rocks_family)(turn % ROCKS_FAMILY_COUNT);
        const struct erasure_range *range = &erasure->ranges[family];
        if (index_whole(rocks, family, range))
            sound &= compaction_range(rocks, family, bytes_of(NULL, 0), bytes_of(NULL, 0));
        else if (range->whole)
            sound &=
                compaction_range(rocks, family, bytes_of(range->low, range->low_bytes), bytes_of(range->high, range->high_bytes));
        else
            sound &= places_compact(rocks, family, range);
    }
    return sound && failures_count(rocks, &failed_after) && failed_after == failed_before;
}

/* Files are written anew before the old ones go. A compaction that finds no room stops RocksDB's flushes, often until the store is opened
   again, so none is begun without it. */
static bool room_enough(struct rocks *rocks, const struct erasure *erasure, uint64_t free_bytes) {
    uint64_t most = 0;
    for (int family = 0; family < ROCKS_FAMILY_COUNT; family++) {
        const struct erasure_range *range = &erasure->ranges[family];
        if (!range->used) continue;
        const uint64_t bytes = bytes_between(rocks, (enum rocks_family)family, bytes_of(range->low, range->low_bytes),
                                             bytes_of(range->high, range->high_bytes));
        if (bytes > most) most = bytes;
    }
    return free_bytes >= most + ERASURE_SPARE_BYTES;
}

enum err erasure_run(struct rocks *rocks, const struct erasure *erasure, uint64_t free_bytes, bool *whole,
                     char why[static ROCKS_WHY_BYTES]) {
    *whole = false;
    if (!room_enough(rocks, erasure, free_bytes)) return OK;
    compaction_before_flush(rocks);
    enum err result = rocks_flush(rocks, why);
    if (result != OK || !ranges_compact(rocks, erasure)) return result;
    compaction_tidy(rocks);
    /* The list of files was last written before the last of them were dropped, with their first and last keys. */
    result = rocks_list_renew(rocks, why);
    *whole = result == OK;
    return result;
}
