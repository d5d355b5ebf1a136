#include "node/formats/table/repeats.h"

#include <stdlib.h>
#include <string.h>

#define SLOTS_FIRST 1024

struct repeats_slot {
    uint64_t id;        /* 8 bytes of the value's STIX id; 0: a free slot */
    uint64_t text : 56; /* a hash of its details */
    uint64_t tlp : 8;
};

void repeats_free(struct repeats *repeats) {
    free(repeats->slots);
    *repeats = (struct repeats){0};
}

static uint64_t mix(uint64_t hash, uint64_t word) {
    hash = (hash ^ word) * 0x9e3779b97f4a7c15u;
    return hash ^ hash >> 29;
}

/* A fast, non-cryptographic hash of the details that a row gives for its value, to tell whether a repeated value has other details.
   The input's author gains nothing from a collision, because only a value's first occurrence is kept in any case. */
static uint64_t hash_of(struct bytes text) {
    uint64_t hash = text.size, word;
    size_t at = 0;
    for (; at + sizeof word <= text.size; at += sizeof word) {
        memcpy(&word, text.data + at, sizeof word);
        hash = mix(hash, word);
    }
    for (word = 0; at < text.size; at++) word = word << 8 | text.data[at];
    return mix(hash, word);
}

static struct repeats_slot *slot_of(const struct repeats *repeats, uint64_t id) {
    size_t at = id & (repeats->capacity - 1);
    while (repeats->slots[at].id != 0 && repeats->slots[at].id != id) at = (at + 1) & (repeats->capacity - 1);
    return &repeats->slots[at];
}

static bool grow(struct repeats *repeats) {
    struct repeats wider = {.count = repeats->count, .capacity = repeats->capacity ? 2 * repeats->capacity : SLOTS_FIRST};
    wider.slots = calloc(wider.capacity, sizeof *wider.slots);
    if (!wider.slots) return false;
    for (size_t i = 0; i < repeats->capacity; i++)
        if (repeats->slots[i].id != 0) *slot_of(&wider, repeats->slots[i].id) = repeats->slots[i];
    free(repeats->slots);
    *repeats = wider;
    return true;
}

enum repeats_said repeats_add(struct repeats *repeats, uint64_t id, struct bytes text, enum tlp tlp) {
    if (id == 0) id = 1;
    if (4 * repeats->count >= 3 * repeats->capacity && !grow(repeats)) return REPEATS_NEW;
    struct repeats_slot *slot = slot_of(repeats, id);
    const struct repeats_slot now = {id, hash_of(text) & (UINT64_MAX >> 8), (uint8_t)tlp};
    if (slot->id != 0 && now.tlp <= slot->tlp) return slot->text == now.text ? REPEATS_SAME : REPEATS_OTHER;
    repeats->count += slot->id == 0;
    *slot = now;
    return REPEATS_NEW;
}
