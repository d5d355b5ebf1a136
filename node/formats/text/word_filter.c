#include "node/formats/text/word_filter.h"

#include "node/base/hashtable.h"
#include "node/formats/text/text_keys.h"

#include <xxhash.h>

#define KEYS_MAX  (1u << 20)
#define KEY_BYTES 2 /* of the filter for each key; with PROBES, one absent key in 1,700 seems present */
#define PROBES    8

struct making {
    struct hashtable seeds, keys;
    bool crowded;
};

static uint64_t hash_of_key(struct bytes key) { return XXH3_64bits(key.data, key.size) | 1; }

static uint64_t bit_of(uint64_t hash, unsigned probe, size_t bytes) {
    return ((hash >> 32) + probe * (hash & UINT32_MAX)) % (8 * (uint64_t)bytes);
}

static void on_key(void *context, struct bytes key) {
    struct making *making = context;
    making->crowded |= making->keys.count >= KEYS_MAX || hashtable_note(&making->keys, hash_of_key(key)) == ERR_MEMORY;
}

static void on_seed(void *context, struct bytes seed) {
    struct making *making = context;
    if (making->crowded) return;
    const enum err err = hashtable_note(&making->seeds, hashtable_hash(seed));
    if (err == OK) text_keys_expand(seed, on_key, making);
    making->crowded |= err == ERR_MEMORY;
}

void word_filter_make(struct buf *out, struct bytes text) {
    struct making making = {};
    while (text.size > 0 && !making.crowded) text_keys_of(text_keys_piece(&text), false, on_seed, &making);
    const size_t size = KEY_BYTES * making.keys.count + 8;
    uint8_t *bits = making.crowded ? NULL : buf_grow(out, size);
    if (bits) memset(bits, 0, size);
    for (const uint64_t *key = NULL; bits && (key = hashtable_each(&making.keys, key)) != NULL;)
        for (unsigned probe = 0; probe < PROBES; probe++) {
            const uint64_t bit = bit_of(*key, probe, size);
            bits[bit / 8] |= (uint8_t)(1u << bit % 8);
        }
    hashtable_free(&making.seeds);
    hashtable_free(&making.keys);
}

static uint64_t places_of(void *context, struct bytes key) {
    const struct bytes *filter = context;
    const uint64_t hash = hash_of_key(key);
    for (unsigned probe = 0; probe < PROBES; probe++) {
        const uint64_t bit = bit_of(hash, probe, filter->size);
        if (!(filter->data[bit / 8] >> bit % 8 & 1)) return 0;
    }
    return 1;
}

bool word_filter_may(struct bytes filter, const struct person_wanted *wanted) {
    return filter.size == 0 || (text_keys_where(wanted, places_of, &filter) & 1) != 0;
}
