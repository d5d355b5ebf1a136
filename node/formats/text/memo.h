/* memo: a cache of results for short texts that recur (property names, labels), so that each result is computed once.
   Zero-initialise it. A text evicts the previous text in the same slot. */
#ifndef NODE_MEMO_H
#define NODE_MEMO_H

#include "crypto/bytes.h"

#define MEMO_TEXT_BYTES_MAX 30
#define MEMO_PLACES         256

struct memo {
    struct memo_place {
        uint8_t size; /* size of the text; 0: the slot is empty */
        uint8_t value;
        uint8_t text[MEMO_TEXT_BYTES_MAX];
    } places[MEMO_PLACES];
};

/* Returns the cache slot for this text. Inline, because it runs for every property of every object. */
static inline struct memo_place *memo_place_of(struct memo *memo, struct bytes text) {
    uint64_t first = 0, last = 0;
    size_t part = text.size < 8 ? text.size : 8;
    memcpy(&first, text.data, part);
    memcpy(&last, text.data + text.size - part, part);
    return &memo->places[((first ^ (last << 1) ^ text.size) * 0x9e3779b97f4a7c15ull) >> 56];
}

/* Returns the cached result, or -1. */
static inline int memo_find(struct memo *memo, struct bytes text) {
    if (text.size == 0 || text.size > MEMO_TEXT_BYTES_MAX) return -1;
    const struct memo_place *place = memo_place_of(memo, text);
    return place->size == text.size && memcmp(place->text, text.data, text.size) == 0 ? place->value : -1;
}

static inline void memo_keep(struct memo *memo, struct bytes text, uint8_t value) {
    if (text.size == 0 || text.size > MEMO_TEXT_BYTES_MAX) return;
    struct memo_place *place = memo_place_of(memo, text);
    place->size = (uint8_t)text.size;
    place->value = value;
    memcpy(place->text, text.data, text.size);
}

#endif
