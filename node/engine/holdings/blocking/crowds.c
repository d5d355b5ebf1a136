#include "node/engine/holdings/blocking/crowds.h"

#include <stdlib.h>
#include <string.h>

#define SLOTS 1021

static uint8_t *slot_of(const struct crowds *crowds, struct crowd_key key, size_t size) {
    return crowds->slots + key.key % SLOTS * (sizeof key + size);
}

bool crowds_get(const struct crowds *crowds, struct crowd_key key, void *out, size_t size) {
    if (!crowds->slots || memcmp(slot_of(crowds, key, size), &key, sizeof key) != 0) return false;
    memcpy(out, slot_of(crowds, key, size) + sizeof key, size);
    return true;
}

void crowds_put(struct crowds *crowds, struct crowd_key key, const void *result, size_t size) {
    if (!crowds->slots) crowds->slots = calloc(SLOTS, sizeof key + size);
    if (!crowds->slots) return;
    memcpy(slot_of(crowds, key, size), &key, sizeof key);
    memcpy(slot_of(crowds, key, size) + sizeof key, result, size);
}

void crowds_free(struct crowds *crowds) {
    free(crowds->slots);
    crowds->slots = NULL;
}
