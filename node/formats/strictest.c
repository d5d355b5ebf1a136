#include "node/formats/strictest.h"

#include "node/formats/values/scoid.h"
#include "node/formats/values/search_key.h"

#include <sodium.h>
#include <string.h>

/* ids and values are hashed together with a byte for their kind; this byte is for object ids, and differs from every enum
   observable_kind */
#define KIND_ID          0
#define TEXT_BYTES_LEAST 16

struct __attribute__((packed)) labelled {
    uint64_t hash;
    uint8_t tlp;
};

void strictest_free(struct strictest *strictest) { hashtable_free(&strictest->labels); }

static uint64_t hash_of_term(const struct strictest *strictest, uint8_t kind, struct bytes value) {
    uint8_t term[1 + ITEM_VALUE_BYTES_MAX], hash[crypto_shorthash_BYTES], room[ITEM_VALUE_BYTES_MAX];
    if (kind != KIND_ID) value = search_key_for_identity((struct observable){(enum observable_kind)kind, value}, room).value;
    size_t size = value.size <= ITEM_VALUE_BYTES_MAX ? value.size : ITEM_VALUE_BYTES_MAX;
    term[0] = kind;
    if (size > 0) memcpy(term + 1, value.data, size);
    crypto_shorthash(hash, term, size + 1, strictest->key);
    return get_be64(hash);
}

static enum err note(struct strictest *strictest, uint8_t kind, struct bytes value, enum tlp tlp) {
    if (strictest->labels.count == STRICTEST_MAX) return ERR_LIMIT;
    struct labelled *row = hashtable_put(&strictest->labels, sizeof *row, hash_of_term(strictest, kind, value));
    if (row && row->tlp < tlp) row->tlp = (uint8_t)tlp;
    return row ? OK : ERR_MEMORY;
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
    if (strictest->labels.count == 0) return TLP_NONE;
    const struct labelled *row = hashtable_find(&strictest->labels, hash_of_term(strictest, kind, value));
    return row ? (enum tlp)row->tlp : TLP_NONE;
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
