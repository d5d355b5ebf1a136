#include "node/engine/blocking/blockset.h"

#include "node/store/handover.h"

#include <stdlib.h>
#include <string.h>

#define CURSOR_MASK ((1ull << 56) - 1)

void blockset_free(struct blockset *set) {
    free(set->slots);
    free(set->changes);
    *set = (struct blockset){0};
}

/* Returns the hash table's slot that holds this key, or else the free slot into which the key would go. */
static struct blockset_value *slot_of(const struct blockset *set, uint64_t key) {
    size_t at = key & (set->capacity - 1);
    while (set->slots[at].key != 0 && set->slots[at].key != key) at = (at + 1) & (set->capacity - 1);
    return &set->slots[at];
}

static bool room(struct blockset *set) {
    if (4 * set->count < 3 * set->capacity) return true;
    struct blockset_value *old = set->slots;
    const size_t old_capacity = set->capacity, capacity = old_capacity ? 2 * old_capacity : 64;
    struct blockset_value *slots = calloc(capacity, sizeof *slots);
    if (!slots) return false;
    set->slots = slots;
    set->capacity = capacity;
    for (size_t i = 0; i < old_capacity; i++)
        if (old[i].key != 0) *slot_of(set, old[i].key) = old[i];
    free(old);
    return true;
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
    if (!room(set)) return false;
    struct blockset_value *slot = slot_of(set, key);
    const bool added = slot->key == 0;
    *slot = (struct blockset_value){key, cursor & CURSOR_MASK, kind & 15u, set->mark};
    if (!added) return true;
    set->count++;
    set->sums[kind] += key;
    change_note(set, *slot);
    return true;
}

const struct blockset_value *blockset_find(const struct blockset *set, uint64_t key) {
    const struct blockset_value *slot = set->capacity > 0 ? slot_of(set, key) : NULL;
    return slot && slot->key != 0 ? slot : NULL;
}

void blockset_remove(struct blockset *set, uint64_t key) {
    if (!blockset_find(set, key)) return;
    const size_t mask = set->capacity - 1;
    size_t hole = (size_t)(slot_of(set, key) - set->slots);
    set->count--;
    set->sums[set->slots[hole].kind] -= key;
    change_note(set, (struct blockset_value){.key = key, .kind = set->slots[hole].kind});
    /* Deletion with linear probing: move the following entries back into the hole, unless that would put an entry before the slot
       that its key hashes to. */
    for (size_t at = (hole + 1) & mask; set->slots[at].key != 0; at = (at + 1) & mask) {
        if (((at - set->slots[at].key) & mask) < ((at - hole) & mask)) continue;
        set->slots[hole] = set->slots[at];
        hole = at;
    }
    set->slots[hole] = (struct blockset_value){0};
}

void blockset_doubt(struct blockset *set) { set->mark = !set->mark; }

void blockset_sweep(struct blockset *set) {
    for (size_t at = 0; at < set->capacity; at++)
        while (set->slots[at].key != 0 && set->slots[at].mark != set->mark) blockset_remove(set, set->slots[at].key);
}

void blockset_hand_over(const struct blockset *set, struct handover *handover) {
    struct blockset kept = {.count = set->count, .capacity = set->capacity, .recording = true, .mark = set->mark};
    memcpy(kept.sums, set->sums, sizeof kept.sums);
    handover_put(handover, &kept, sizeof kept);
    handover_put(handover, set->slots, set->capacity * sizeof *set->slots);
}

bool blockset_take_over(struct blockset *set, struct handover *handover) {
    struct blockset kept;
    if (!handover_get(handover, &kept, sizeof kept)) return false;
    kept.slots = handover_get_array(handover, kept.capacity, sizeof *kept.slots);
    if (kept.slots) *set = kept;
    return kept.slots != NULL;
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
