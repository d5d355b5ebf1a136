#include "node/engine/holdings/own_records/name_owners.h"

#include "node/formats/text/name_part.h"

void name_owners_free(struct name_owners *owners) {
    multimap_free(&owners->sought);
    multimap_free(&owners->others);
}

static bool has(const struct multimap *map, uint64_t hash, uint64_t *owner) {
    return multimap_next(map, hash, &(uint32_t){0}, owner);
}

void name_owners_note(struct name_owners *owners, uint64_t scope, struct bytes name, size_t owner) {
    struct multimap *map = owner == NAME_OWNER_NONE ? &owners->others : &owners->sought;
    uint64_t known;
    struct name_part part;
    for (bool first = true; name_part_next(&part, &name); first = false) {
        if (!first && part.small && part.minor) continue; /* the "der" of "Eva van der Berg" begins many a sentence */
        if (!has(map, scope ^ part.hash, &known)) owners->failed |= !multimap_add(map, scope ^ part.hash, owner);
    }
}

size_t name_owners_find(const struct name_owners *owners, uint64_t scope, struct bytes *text) {
    uint64_t owner;
    for (struct name_part part; owners->sought.count > 0 && name_part_next(&part, text);) {
        if (part.small || has(&owners->others, scope ^ part.hash, &owner)) continue;
        if (has(&owners->sought, scope ^ part.hash, &owner)) return (size_t)owner;
        if (!has(&owners->others, scope ^ part.stem, &owner) && has(&owners->sought, scope ^ part.stem, &owner))
            return (size_t)owner;
    }
    return NAME_OWNER_NONE;
}

bool name_owners_other(const struct name_owners *owners, uint64_t scope, struct bytes word) {
    struct name_part part;
    uint64_t owner;
    return name_part_next(&part, &word) &&
           (has(&owners->others, scope ^ part.hash, &owner) || has(&owners->others, scope ^ part.stem, &owner));
}
