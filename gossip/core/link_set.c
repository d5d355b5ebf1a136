#include "gossip/core/link_set.h"

#include "gossip/records/limits.h"

#include <stdlib.h>

#define REST_WORDS ((LIMIT_LINKS - 1) / 64)

void link_set_clear(struct link_set *set) {
    free(set->rest);
    *set = (struct link_set){0};
}

static bool rest_make(struct link_set *set) {
    if (!set->rest) set->rest = calloc(REST_WORDS, sizeof *set->rest);
    return set->rest != nullptr;
}

void link_set_add(struct link_set *set, unsigned slot) {
    if (slot < 64)
        set->first |= 1ull << slot;
    else if (rest_make(set))
        set->rest[slot / 64 - 1] |= 1ull << slot % 64;
}

void link_set_add_all(struct link_set *set, const struct link_set *others) {
    set->first |= others->first;
    if (!others->rest || !rest_make(set)) return;
    for (size_t i = 0; i < REST_WORDS; i++) set->rest[i] |= others->rest[i];
}

void link_set_remove(struct link_set *set, unsigned slot) {
    if (slot < 64)
        set->first &= ~(1ull << slot);
    else if (set->rest)
        set->rest[slot / 64 - 1] &= ~(1ull << slot % 64);
}

bool link_set_any(const struct link_set *set) {
    uint64_t all = set->first;
    for (size_t i = 0; set->rest && i < REST_WORDS; i++) all |= set->rest[i];
    return all != 0;
}
