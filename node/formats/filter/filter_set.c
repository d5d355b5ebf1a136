/* filter_set: the list of a test such as `value = 192.0.2.0/24, evil.example, *.bad.example`, sorted once, so that each value of an
   object costs one binary search. */
#include "node/formats/filter/filter_tree.h"
#include "node/formats/values/search_key.h"

#include <stdlib.h>

#define SUFFIX OBSERVABLE_KIND_COUNT /* the kind of the entry ".bad.example" */

static_assert(FILTER_VALUES_MAX <= UINT16_MAX / OBSERVABLE_CANDIDATES_MAX, "a set's place fits its fields");

static bool is_address(struct observable value) { return value.kind == OBSERVABLE_IPV4 || value.kind == OBSERVABLE_IPV6; }

/* Do two networks overlap? An address is one of its own. */
static bool networks_meet(struct bytes a, struct bytes b) {
    if (a.size != b.size || a.size == 0) return false;
    size_t bytes = a.size - 1;
    unsigned bits = a.data[bytes] < b.data[bytes] ? a.data[bytes] : b.data[bytes];
    for (size_t i = 0; i < bytes && bits > 0; i++) {
        unsigned take = bits < 8 ? bits : 8;
        uint8_t mask = (uint8_t)(0xff << (8 - take));
        if ((a.data[i] ^ b.data[i]) & mask) return false;
        bits -= take;
    }
    return true;
}

/* The last byte of a network is its prefix length, so a network comes just before all that it contains. */
static int entry_order(const void *left, const void *right) {
    const struct observable *a = left, *b = right;
    if (a->kind != b->kind) return a->kind < b->kind ? -1 : 1;
    return bytes_compare(a->value, b->value);
}

/* Networks that overlap count as equal. That is an order for searching, because no two networks of a set overlap. */
static int entry_match(const void *left, const void *right) {
    const struct observable *a = left, *b = right;
    return a->kind == b->kind && is_address(*a) && networks_meet(a->value, b->value) ? 0 : entry_order(a, b);
}

static struct observable *entries_of(const struct filter *filter, const struct filter_set *set) {
    return (struct observable *)(void *)filter->sought.data + set->first;
}

/* --- making --- */

static void entry_add(struct filter *filter, struct filter_set *set, struct observable entry) {
    buf_put_raw(&filter->sought, &entry, sizeof entry);
    set->kinds |= 1u << entry.kind;
    set->count++;
}

static void value_add(struct filter *filter, struct filter_set *set, const struct filter_value *value) {
    uint8_t room[ITEM_VALUE_BYTES_MAX];
    if (value->suffix) entry_add(filter, set, (struct observable){SUFFIX, value->text});
    for (size_t i = 0; i < value->observable_count; i++) {
        struct observable key = search_key_for_identity(value->observables[i], room);
        key.value = arena_copy(&filter->arena, key.value);
        filter->sought.failed |= !key.value.data;
        entry_add(filter, set, key);
    }
}

/* Drops the networks inside another: whatever overlaps one of them overlaps that too. */
static void set_sort(struct filter *filter, struct filter_set *set) {
    struct observable *entries = entries_of(filter, set);
    uint16_t kept = 1;
    qsort(entries, set->count, sizeof *entries, entry_order);
    for (size_t i = 1; i < set->count; i++)
        if (entry_match(&entries[kept - 1], &entries[i]) != 0) entries[kept++] = entries[i];
    set->count = kept;
}

bool filter_sets_make(struct filter *filter) {
    for (struct filter_node *node = filter->nodes + 1; node <= filter->nodes + filter->node_count; node++) {
        if (node->kind != FILTER_TEST || node->field != FILTER_VALUE || !(node->sign & (SIGN_EQ | SIGN_NE))) continue;
        node->set.first = (uint16_t)(filter->sought.size / sizeof(struct observable));
        for (size_t i = 0; i < node->value_count; i++) value_add(filter, &node->set, &filter->values[node->value + i]);
        if (filter->sought.failed) return false;
        set_sort(filter, &node->set);
    }
    return true;
}

/* --- asking --- */

static bool set_has(const struct filter *filter, const struct filter_set *set, struct observable key) {
    return bsearch(&key, entries_of(filter, set), set->count, sizeof key, entry_match) != NULL;
}

static bool set_has_above(const struct filter *filter, const struct filter_set *set, struct bytes name) {
    for (size_t at = 1; at < name.size; at++)
        if (name.data[at] == '.' && set_has(filter, set, (struct observable){SUFFIX, bytes_of(name.data + at, name.size - at)}))
            return true;
    return false;
}

bool filter_set_takes(const struct filter *filter, const struct filter_set *set, const struct item *item) {
    uint8_t room[ITEM_VALUE_BYTES_MAX];
    for (size_t i = 0; i < item->observable_count; i++) {
        const struct observable held = item->observables[i];
        if ((set->kinds >> held.kind & 1) && set_has(filter, set, search_key_for_identity(held, room))) return true;
        if ((set->kinds >> held.kind & 1) && held.kind == OBSERVABLE_URL && set_has(filter, set, search_key_of(held, room)))
            return true;
        if ((set->kinds >> SUFFIX & 1) && held.kind == OBSERVABLE_DOMAIN && set_has_above(filter, set, held.value)) return true;
    }
    return false;
}
