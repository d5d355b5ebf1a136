#include "node/formats/text/name_part.h"

#include "node/base/hashtable.h"
#include "node/formats/text/name.h"

#include <unictype.h>

#define LETTERS_MIN 3

static uint64_t spelling_hash(const char *latin, size_t size) {
    char spelling[NAME_WORD_BYTES];
    return hashtable_hash(bytes_of(spelling, name_spelling(spelling, latin, size)));
}

/* Takes the next run of letters off the text, and returns how many it has. */
static size_t letters_next(struct bytes *out, bool *small, struct bytes *text) {
    size_t count = 0;
    while (text->size > 0) {
        const uint8_t *at = text->data;
        const uint32_t letter = latin_next(text);
        if (!uc_is_alpha(letter) && count == 0) continue;
        if (!uc_is_alpha(letter) && !uc_is_general_category(letter, UC_MARK)) break;
        if (count++ == 0) {
            out->data = at;
            *small = uc_is_lower(letter);
        }
        out->size = (size_t)(text->data - out->data);
    }
    return count;
}

bool name_part_next(struct name_part *out, struct bytes *text) {
    struct bytes letters = {0};
    struct name_word word, more;
    for (size_t count; (count = letters_next(&letters, &out->small, text)) > 0;) {
        if (count < LETTERS_MIN || !name_word_next(&word, &letters)) continue;
        while (name_word_next(&more, &letters)) word = name_word_joined(&word, &more);
        out->minor = name_word_minor(&word);
        out->hash = out->stem = spelling_hash(word.latin, word.size);
        if (count > LETTERS_MIN && word.latin[word.size - 1] == 's') out->stem = spelling_hash(word.latin, word.size - 1);
        return true;
    }
    return false;
}
