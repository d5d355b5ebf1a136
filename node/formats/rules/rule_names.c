#include "node/formats/rules/rule_names.h"

#include "crypto/hash.h"

#include <stdlib.h>

static uint64_t *slot_of(const struct rule_names *names, uint64_t mark) {
    size_t at = (mark >> 1) & (names->capacity - 1);
    while (names->slots[at] != 0 && names->slots[at] != mark) at = (at + 1) & (names->capacity - 1);
    return &names->slots[at];
}

static bool room_make(struct rule_names *names) {
    struct rule_names grown = {.count = names->count, .capacity = names->capacity ? 2 * names->capacity : 256};
    if (2 * names->count < names->capacity) return true;
    names->failed |= !(grown.slots = calloc(grown.capacity, sizeof *grown.slots));
    if (!grown.slots) return false;
    for (size_t i = 0; i < names->capacity; i++)
        if (names->slots[i] != 0) *slot_of(&grown, names->slots[i]) = names->slots[i];
    free(names->slots);
    names->slots = grown.slots;
    names->capacity = grown.capacity;
    return true;
}

bool rule_names_take(struct rule_names *names, struct bytes name) {
    uint8_t hash[HASH_BYTES];
    if (!room_make(names)) return false;
    hash_of(hash, "comity-rule-name", name, bytes_of(NULL, 0));
    uint64_t *slot = slot_of(names, get_be64(hash) | 1);
    if (*slot != 0) return false;
    *slot = get_be64(hash) | 1;
    names->count++;
    return true;
}

void rule_names_free(struct rule_names *names) {
    free(names->slots);
    *names = (struct rule_names){0};
}
