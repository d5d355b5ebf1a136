#include "node/base/contains.h"

#include <string.h>
#include <strings.h>

typedef uint8_t sixteen __attribute__((vector_size(16)));

static bool stands_at(const uint8_t *at, struct bytes word, bool any_case) {
    return (any_case ? strncasecmp((const char *)at, (const char *)word.data, word.size) : memcmp(at, word.data, word.size)) == 0;
}

/* Compares two of the word's bytes at sixteen places at once. They are not its outermost ones, which are often quotation marks. */
static inline bool contains(struct bytes text, struct bytes word, bool any_case) {
    const uint8_t small = any_case ? 0x20 : 0;
    if (word.size == 0) return true;
    const size_t first = word.size > 3, last = word.size - 1 - first;
    size_t at = 0;
    for (; at + word.size + sizeof(sixteen) <= text.size; at += sizeof(sixteen)) {
        sixteen firsts, lasts;
        uint64_t halves[2];
        memcpy(&firsts, text.data + at + first, sizeof firsts);
        memcpy(&lasts, text.data + at + last, sizeof lasts);
        const sixteen met = (sixteen)(((firsts | small) == (uint8_t)(word.data[first] | small)) &
                                      ((lasts | small) == (uint8_t)(word.data[last] | small)));
        memcpy(halves, &met, sizeof halves);
        for (size_t i = 0; (halves[0] | halves[1]) != 0 && i < sizeof met; i++)
            if (met[i] && stands_at(text.data + at + i, word, any_case)) return true;
    }
    for (; at + word.size <= text.size; at++)
        if ((text.data[at + first] | small) == (word.data[first] | small) && stands_at(text.data + at, word, any_case)) return true;
    return false;
}

bool bytes_contain(struct bytes text, struct bytes word) { return contains(text, word, false); }
bool bytes_contain_any_case(struct bytes text, struct bytes word) { return contains(text, word, true); }
