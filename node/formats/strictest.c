#include "node/formats/strictest.h"

#include "node/formats/values/scoid.h"
#include "node/formats/values/search_key.h"

#include <sodium.h>
#include <stdlib.h>
#include <string.h>

/* ids and values are hashed together with a byte for their kind; this byte is for object ids, and differs from every enum
   observable_kind */
#define KIND_ID          0
#define LABEL_BITS       7u
#define FIRST_CAPACITY   1024
#define TEXT_BYTES_LEAST 16

void strictest_free(struct strictest *strictest) {
    free(strictest->slots);
    strictest->slots = NULL;
    strictest->count = strictest->capacity = 0;
}

static uint64_t hash_of_term(const struct strictest *strictest, uint8_t kind, struct bytes value) {
    uint8_t term[1 + ITEM_VALUE_BYTES_MAX], hash[crypto_shorthash_BYTES], room[ITEM_VALUE_BYTES_MAX];
    if (kind != KIND_ID) value = search_key_for_identity((struct observable){(enum observable_kind)kind, value}, room).value;
    size_t size = value.size <= ITEM_VALUE_BYTES_MAX ? value.size : ITEM_VALUE_BYTES_MAX;
    term[0] = kind;
    if (size > 0) memcpy(term + 1, value.data, size);
    crypto_shorthash(hash, term, size + 1, strictest->key);
    /* clear the bits that hold the label, and set bit 3 so that the hash is never 0, which marks a free slot */
    return (get_be64(hash) & ~(uint64_t)LABEL_BITS) | 1u << 3;
}

static size_t slot_of(const uint64_t *slots, size_t capacity, uint64_t hash) {
    size_t at = (hash >> 4) & (capacity - 1);
    while (slots[at] && (slots[at] & ~(uint64_t)LABEL_BITS) != hash) at = (at + 1) & (capacity - 1);
    return at;
}

static bool grow(struct strictest *strictest) {
    size_t capacity = strictest->capacity ? 2 * strictest->capacity : FIRST_CAPACITY;
    uint64_t *grown = calloc(capacity, sizeof *grown);
    if (!grown) return false;
    for (size_t i = 0; i < strictest->capacity; i++)
        if (strictest->slots[i]) grown[slot_of(grown, capacity, strictest->slots[i] & ~(uint64_t)LABEL_BITS)] = strictest->slots[i];
    free(strictest->slots);
    strictest->slots = grown;
    strictest->capacity = capacity;
    return true;
}

static enum err note(struct strictest *strictest, uint8_t kind, struct bytes value, enum tlp tlp) {
    if (strictest->count == STRICTEST_MAX) return ERR_LIMIT;
    if (2 * (strictest->count + 1) > strictest->capacity && !grow(strictest)) return ERR_MEMORY;
    uint64_t hash = hash_of_term(strictest, kind, value);
    uint64_t *slot = &strictest->slots[slot_of(strictest->slots, strictest->capacity, hash)];
    strictest->count += *slot == 0;
    if ((*slot & LABEL_BITS) < (uint64_t)tlp || *slot == 0) *slot = hash | (uint64_t)tlp;
    return OK;
}

enum err strictest_note(struct strictest *strictest, const struct item *item, bool values) {
    char id[SCOID_BYTES_MAX];
    enum err err = note(strictest, KIND_ID, item->id, item->tlp);
    for (size_t i = 0; err == OK && values && i < item->observable_count; i++) {
        struct observable observable = item->observables[i];
        if (!strictest_distinctive(observable)) continue;
        err = note(strictest, (uint8_t)observable.kind, observable.value, item->tlp);
        if (err == OK && scoid_of(id, observable)) err = note(strictest, KIND_ID, bytes_of_text(id), item->tlp);
    }
    return err;
}

static enum tlp find(const struct strictest *strictest, uint8_t kind, struct bytes value) {
    if (strictest->capacity == 0) return TLP_NONE;
    return (enum tlp)(strictest->slots[slot_of(strictest->slots, strictest->capacity, hash_of_term(strictest, kind, value))] &
                      LABEL_BITS);
}

enum tlp strictest_id(const struct strictest *strictest, struct bytes id) { return find(strictest, KIND_ID, id); }

enum tlp strictest_value(const struct strictest *strictest, struct observable observable) {
    return strictest_distinctive(observable) ? find(strictest, (uint8_t)observable.kind, observable.value) : TLP_NONE;
}

bool strictest_distinctive(struct observable observable) {
    if (observable.kind != OBSERVABLE_TEXT) return true;
    bool letters = false;
    for (size_t i = 0; i < observable.value.size; i++) letters = letters || observable.value.data[i] >= 'A';
    return letters && observable.value.size >= TEXT_BYTES_LEAST;
}
