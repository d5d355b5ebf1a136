#include "node/formats/table/repeats.h"

#include <string.h>

struct repeats_slot {
    uint64_t id;        /* 8 bytes of the value's STIX id */
    uint64_t text : 56; /* a hash of its details */
    uint64_t tlp : 8;
};

void repeats_free(struct repeats *repeats) { hashtable_free(&repeats->values); }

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

enum repeats_said repeats_add(struct repeats *repeats, uint64_t id, struct bytes text, enum tlp tlp) {
    const size_t before = repeats->values.count;
    struct repeats_slot *slot = hashtable_put(&repeats->values, sizeof *slot, id);
    if (!slot) return REPEATS_NEW;
    const struct repeats_slot now = {slot->id, hash_of(text) & (UINT64_MAX >> 8), (uint8_t)tlp};
    if (repeats->values.count == before && now.tlp <= slot->tlp) return slot->text == now.text ? REPEATS_SAME : REPEATS_OTHER;
    *slot = now;
    return REPEATS_NEW;
}

bool repeats_has(const struct repeats *repeats, uint64_t id) { return hashtable_find(&repeats->values, id) != NULL; }

void repeats_forget(struct repeats *repeats, uint64_t id) {
    struct repeats_slot *slot = hashtable_find(&repeats->values, id);
    if (slot) hashtable_remove(&repeats->values, slot);
}
