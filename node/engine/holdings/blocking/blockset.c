#include "node/engine/holdings/blocking/blockset.h"

#include "node/store/handover.h"

#include <stdlib.h>
#include <string.h>

#define CURSOR_MASK ((1ull << 56) - 1)

void blockset_free(struct blockset *set) {
    hashtable_free(&set->values);
    free(set->changes);
    *set = (struct blockset){0};
}

/* Appends an addition or removal of a value to the set's history of changes. If memory runs out, the whole history is dropped, and
   consumers must fetch the whole set again. */
static void change_note(struct blockset *set, struct blockset_value change) {
    if (!set->recording) return;
    if (set->change_count == BLOCKSET_CHANGES_MAX) {
        set->change_count /= 2;
        memcpy(set->changes, set->changes + set->change_count, set->change_count * sizeof *set->changes);
    }
    struct blockset_value *grown = array_room(set->changes, set->change_count, &set->change_capacity, sizeof *grown);
    if (!grown) {
        set->change_count = 0;
        return;
    }
    set->changes = grown;
    set->changes[set->change_count++] = change;
}

bool blockset_put(struct blockset *set, uint64_t key, enum observable_kind kind, uint64_t cursor) {
    const size_t before = set->values.count;
    struct blockset_value *slot = hashtable_put(&set->values, sizeof *slot, key);
    if (!slot) return false;
    *slot = (struct blockset_value){key, cursor & CURSOR_MASK, kind & 15u, set->mark};
    if (set->values.count == before) return true;
    set->sums[kind] += key;
    change_note(set, *slot);
    return true;
}

const struct blockset_value *blockset_find(const struct blockset *set, uint64_t key) { return hashtable_find(&set->values, key); }

void blockset_remove(struct blockset *set, uint64_t key) {
    struct blockset_value *value = hashtable_find(&set->values, key);
    if (!value) return;
    set->sums[value->kind] -= key;
    change_note(set, (struct blockset_value){.key = key, .kind = value->kind});
    hashtable_remove(&set->values, value);
}

void blockset_doubt(struct blockset *set) { set->mark = !set->mark; }

void blockset_sweep(struct blockset *set) {
    for (size_t at = 0; at < set->values.capacity; at++)
        for (const struct blockset_value *value; (value = hashtable_at(&set->values, at)) && value->mark != set->mark;)
            blockset_remove(set, value->key);
}

void blockset_hand_over(const struct blockset *set, struct handover *handover) {
    struct blockset kept = {.values.count = set->values.count, .recording = true, .mark = set->mark};
    memcpy(kept.sums, set->sums, sizeof kept.sums);
    kept.values.capacity = set->values.capacity;
    handover_put(handover, &kept, sizeof kept);
    handover_put(handover, set->values.slots, set->values.capacity * sizeof(struct blockset_value));
}

bool blockset_take_over(struct blockset *set, struct handover *handover) {
    struct blockset kept;
    struct hashtable values = {0};
    if (!handover_get(handover, &kept, sizeof kept)) return false;
    if (!hashtable_reserve(&values, sizeof(struct blockset_value), kept.values.capacity / 4 * 3) ||
        (values.slots && !handover_get(handover, values.slots, values.capacity * values.row_bytes))) {
        hashtable_free(&values);
        return false;
    }
    values.count = kept.values.count;
    *set = kept;
    set->values = values;
    return true;
}

/* --- positions --- */

uint64_t blockset_position(const struct blockset *set, unsigned kinds) {
    uint64_t position = 0;
    for (unsigned kind = 0; kind < OBSERVABLE_KIND_COUNT; kind++) position += kinds >> kind & 1 ? set->sums[kind] : 0;
    return position;
}

static int by_key(const void *a, const void *b) {
    const struct blockset_value *x = a, *y = b;
    return x->key < y->key ? -1 : x->key > y->key;
}

static int by_cursor(const void *a, const void *b) {
    const struct blockset_value *x = a, *y = b;
    return x->cursor == y->cursor ? by_key(a, b) : x->cursor < y->cursor ? -1 : 1;
}

/* Reduces a list of changes to the set of blocked values to their net effect: an addition and a removal of the same value cancel
   out. A remaining addition gets the cursor that the set now records for its value. Returns how many changes are left. */
static size_t changes_net(const struct blockset *set, struct blockset_value *changes, size_t count) {
    size_t kept = 0;
    qsort(changes, count, sizeof *changes, by_key);
    for (size_t i = 0; i < count; i++) {
        if (i + 1 < count && changes[i + 1].key == changes[i].key) {
            i++;
            continue;
        }
        const struct blockset_value *now = blockset_find(set, changes[i].key);
        changes[kept++] = now ? *now : (struct blockset_value){.key = changes[i].key, .kind = changes[i].kind};
    }
    qsort(changes, kept, sizeof *changes, by_cursor);
    return kept;
}

enum err blockset_since(const struct blockset *set, unsigned kinds, uint64_t position, struct blockset_value **out, size_t *count) {
    size_t first = set->change_count, found = 0;
    *out = NULL;
    *count = 0;
    for (uint64_t then = blockset_position(set, kinds); then != position;) {
        if (first == 0) return ERR_NOT_FOUND;
        const struct blockset_value *change = &set->changes[--first];
        if (!(kinds >> change->kind & 1)) continue;
        then += change->cursor != 0 ? -change->key : change->key;
        found++;
    }
    if (found == 0) return OK;
    *out = malloc(found * sizeof **out);
    if (!*out) return ERR_MEMORY;
    for (size_t i = first; i < set->change_count; i++)
        if (kinds >> set->changes[i].kind & 1) (*out)[(*count)++] = set->changes[i];
    *count = changes_net(set, *out, *count);
    return OK;
}
