#include "node/engine/blocking/overrules.h"

#include "node/engine/objects/versions.h"
#include "node/engine/recall/recalls.h"
#include "node/engine/runtime/records.h"
#include "node/engine/runtime/runtime.h"
#include "node/store/keys.h"

#include <stdlib.h>
#include <string.h>

#define STEP_SPANS   4
#define IDLE_MS      250 /* without arrivals: publishing comes first */
#define VERSIONS_MAX 16  /* the newest other versions of an object whose values count as touched */
#define HITS_MAX     4096
#define HOLDERS_MAX  8
#define SAME_KEY_MAX 256 /* most overruling indicators of one value: the newest are kept */

/* --- the table --- */

static bool is_address(struct observable value) { return value.kind == OBSERVABLE_IPV4 || value.kind == OBSERVABLE_IPV6; }

static void slot_put(struct overrules *all, struct overrule entry) {
    struct overrule *oldest = NULL;
    size_t at = entry.key & (all->capacity - 1), same = 0;
    for (; all->slots[at].key != 0; at = (at + 1) & (all->capacity - 1)) {
        if (all->slots[at].key != entry.key) continue;
        same++;
        if (!oldest || all->slots[at].cursor < oldest->cursor) oldest = &all->slots[at];
    }
    all->count += same < SAME_KEY_MAX;
    *(same < SAME_KEY_MAX ? &all->slots[at] : oldest) = entry;
}

static bool table_room(struct overrules *all) {
    if (2 * all->count < all->capacity) return true;
    struct overrule *old = all->slots;
    const size_t old_capacity = all->capacity, capacity = old_capacity ? 2 * old_capacity : 64;
    struct overrule *slots = calloc(capacity, sizeof *slots);
    if (!slots) return false;
    all->slots = slots;
    all->capacity = capacity;
    all->count = 0;
    for (size_t i = 0; i < old_capacity; i++)
        if (old[i].key != 0) slot_put(all, old[i]);
    free(old);
    return true;
}

static void table_add(struct engine *engine, struct observable value, uint64_t cursor) {
    struct overrules *all = overrules_of(engine);
    if (!table_room(all)) {
        engine_fail(engine, "out of memory for the values that are called benign");
        return;
    }
    slot_put(all, (struct overrule){claim_key(engine, value), cursor});
    if (is_address(value)) all->prefixes[value.kind == OBSERVABLE_IPV6][value.value.data[value.value.size - 1]] = true;
}

static size_t key_find(const struct overrules *all, uint64_t key, uint64_t *cursors, size_t max) {
    size_t count = 0;
    for (size_t at = key & (all->capacity - 1); all->slots[at].key != 0 && count < max; at = (at + 1) & (all->capacity - 1))
        if (all->slots[at].key == key) cursors[count++] = all->slots[at].cursor;
    return count;
}

size_t overrules_find(const struct engine *engine, struct observable value, uint64_t *cursors, size_t max) {
    const struct overrules *all = overrules_of(engine);
    uint8_t network[17];
    size_t count = 0;
    if (all->count == 0) return 0;
    if (!is_address(value)) return key_find(all, claim_key(engine, value), cursors, max);
    const size_t size = value.value.size;
    memcpy(network, value.value.data, size);
    for (unsigned bits = network[size - 1];; bits--) {
        network[size - 1] = (uint8_t)bits;
        const struct observable around = {value.kind, bytes_of(network, size)};
        if (all->prefixes[value.kind == OBSERVABLE_IPV6][bits])
            count += key_find(all, claim_key(engine, around), cursors + count, max - count);
        if (bits == 0) return count;
        network[(bits - 1) / 8] &= (uint8_t) ~(0x80u >> (bits - 1) % 8);
    }
}

/* --- who has to hear of a change --- */

/* May another object than this author's with this id have the value? A network may contain any stored address. */
static bool others_have(struct engine *engine, struct observable value, struct bytes id, const uint8_t *author) {
    struct object_view other;
    uint64_t cursors[HOLDERS_MAX];
    if (is_address(value) && value.value.data[value.value.size - 1] < 8 * (value.value.size - 1)) return true;
    const size_t count = store_find_value(engine->store, value, cursors, HOLDERS_MAX);
    for (size_t i = 0; i < count; i++)
        if (object_view_at(engine, &other, cursors[i]) == OK && claim_possible(&other.item) &&
            (!bytes_equal(other.item.id, id) || memcmp(other.author, author, AGENCY_ID_BYTES) != 0))
            return true;
    return count == HOLDERS_MAX;
}

static bool is_own(const struct engine *engine, const uint8_t *author) {
    return memcmp(author, engine->agency_id, AGENCY_ID_BYTES) == 0;
}

/* `item` and `author` point into the caller's memory. `all_values`: also tell of values that it merely reports. */
static void item_touch(struct engine *engine, const struct item *item, const struct claim *claim, bool all_values,
                       const uint8_t *author) {
    const bool own = is_own(engine, author);
    struct overrules *all = overrules_of(engine);
    for (size_t i = 0; i < item->observable_count; i++) {
        const bool overrules = claim_overrules(claim, i, own);
        if (all->touched && (overrules || all_values)) all->touched(engine, item->observables[i], overrules);
        if (overrules && !all->fence) all->fence = others_have(engine, item->observables[i], item->id, author);
    }
}

/* A version that comes hides the one before, and a version that goes may uncover one. */
static void versions_touch(struct engine *engine, const struct item *item, uint64_t cursor) {
    static uint64_t cursors[HITS_MAX];
    static struct buf copy;
    struct object_view other;
    struct claim claim;
    const struct overrules *all = overrules_of(engine);
    if ((!all->touched && all->count == 0) || versions_single(engine, item)) return;
    size_t count = store_find_id(engine->store, item->id, cursors, HITS_MAX);
    while (count > 0 && cursors[count - 1] > cursor + VERSIONS_MAX && count > VERSIONS_MAX) count--;
    for (size_t i = count > VERSIONS_MAX ? count - VERSIONS_MAX : 0; i < count; i++) {
        if (cursors[i] == cursor || object_copy_at(engine, &other, &copy, cursors[i]) != OK) continue;
        claim_read(&claim, &other.item);
        item_touch(engine, &other.item, &claim, true, other.author);
    }
}

void overrules_withdrawn(struct engine *engine, struct store_batch *batch, const struct withdrawn *object) {
    struct claim claim;
    const struct overrules *all = overrules_of(engine);
    (void)batch;
    if (!claim_possible(object->item) || (!all->touched && all->count == 0 && all->at >= object->cursor)) return;
    claim_read(&claim, object->item);
    item_touch(engine, object->item, &claim, true, object->author);
    versions_touch(engine, object->item, object->cursor);
}

/* --- following the claims --- */

static void claim_take(struct engine *engine, const struct claims *claims) {
    const struct overrules *all = overrules_of(engine);
    const struct object_view *view = &claims->view;
    const bool own = !claims->passed_on && is_own(engine, view->author);
    for (size_t i = 0; i < view->item.observable_count; i++)
        if (claim_overrules(&claims->claim, i, own)) table_add(engine, view->item.observables[i], view->cursor);
    if (view->cursor <= all->told) return;
    item_touch(engine, &view->item, &claims->claim, false, view->author);
    versions_touch(engine, &view->item, view->cursor);
}

bool overrules_reach(struct engine *engine, uint64_t goal) {
    struct overrules *all = overrules_of(engine);
    for (int i = 0; i < STEP_SPANS && all->at < claims_end(engine); i++) {
        const enum err err = claims_after(&all->claims, engine, all->at);
        if (err != OK) {
            engine_notice(engine, "stored indicators cannot be read (%s): stop the node and run `comity rebuild`", err_text(err));
            all->claims.last =
                all->at + STORE_SPAN_CURSORS < claims_end(engine) ? all->at + STORE_SPAN_CURSORS : claims_end(engine);
        }
        while (claims_next(&all->claims)) claim_take(engine, &all->claims);
        all->at = all->claims.last;
    }
    if (all->fence) engine_wake_at(engine, 0);
    return all->at >= goal || all->at >= claims_end(engine);
}

uint64_t overrules_other_fence(const struct engine *engine) {
    const uint64_t fence = tombstones_of(engine)->fences[POLICY_BLOCKING];
    return fence == overrules_of(engine)->own_fence ? overrules_of(engine)->other_fence : fence;
}

static void consumers_reset(struct engine *engine) {
    struct overrules *all = overrules_of(engine);
    struct store_batch *batch = recalls_of(engine)->writing ? NULL : store_batch_new(engine->store);
    if (!batch) return;
    all->fence = false;
    all->other_fence = overrules_other_fence(engine);
    tombstones_fence(engine, batch, 1u << POLICY_BLOCKING);
    all->own_fence = tombstones_of(engine)->fences[POLICY_BLOCKING];
    if (all->at > all->told) all->told = all->at;
    meta_numbers_put(batch, META_OVERRULED_AT, &all->told, 1);
    withdraw_commit(engine, batch);
}

void overrules_work(struct engine *engine) {
    struct overrules *all = overrules_of(engine);
    const uint64_t now_ms = engine_monotonic_ms(engine), end = claims_end(engine);
    if (end != all->seen_end) all->idle_ms = now_ms + IDLE_MS;
    all->seen_end = end;
    if (all->at < end && (now_ms < all->idle_ms || !overrules_reach(engine, end))) engine_wake_at(engine, all->idle_ms);
    if (all->fence) consumers_reset(engine);
}

enum err overrules_load(struct engine *engine) {
    const enum err err = meta_numbers(engine->store, META_OVERRULED_AT, &overrules_of(engine)->told, 1);
    return err == ERR_NOT_FOUND ? OK : err;
}

void overrules_free(struct engine *engine) {
    free(overrules_of(engine)->slots);
    claims_free(&overrules_of(engine)->claims);
    claims_free(&overrules_of(engine)->attached);
}
