#include "node/store/idset.h"

#include "node/base/huge_pages.h"

#define BYTES (IDSET_PLACES / 8)

bool idset_init(struct idset *set) {
    set->once = huge_pages_new(BYTES);
    set->several = huge_pages_new(BYTES);
    if (set->once && set->several) return true;
    idset_free(set);
    return false;
}

void idset_free(struct idset *set) {
    huge_pages_free(set->once, BYTES);
    huge_pages_free(set->several, BYTES);
    *set = (struct idset){0};
}

void idset_note(struct idset *set, uint64_t hash) {
    uint64_t place = hash % IDSET_PLACES, bit = UINT64_C(1) << (place % 64);
    if (!set->once) return;
    if (set->once[place / 64] & bit) set->several[place / 64] |= bit;
    set->once[place / 64] |= bit;
}

bool idset_several(const struct idset *set, uint64_t hash) {
    uint64_t place = hash % IDSET_PLACES;
    return !set->once || (set->several[place / 64] >> (place % 64) & 1) != 0;
}

bool idset_any(const struct idset *set, uint64_t hash) {
    uint64_t place = hash % IDSET_PLACES;
    return !set->once || (set->once[place / 64] >> (place % 64) & 1) != 0;
}

void idset_ahead(const struct idset *set, uint64_t hash) {
    if (set->once) __builtin_prefetch(&set->once[hash % IDSET_PLACES / 64], 1);
}
