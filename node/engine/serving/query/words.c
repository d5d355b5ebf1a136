#include "node/engine/serving/query/words.h"

#include "node/base/texts.h"

void words_read(struct words *out, struct bytes text) {
    *out = (struct words){0};
    person_wanted_of(&out->person, text);
    for (size_t i = 0; i < text.size; i++) {
        bool blank = text.data[i] == ' ' || text.data[i] == '\t';
        if (blank && out->sizes[out->count] > 0 && ++out->count == WORDS_MAX) return;
        if (!blank && out->sizes[out->count] < WORD_BYTES)
            out->words[out->count][out->sizes[out->count]++] = (char)ascii_lower(text.data[i]);
    }
    out->count += out->sizes[out->count] > 0;
}

static bool text_has(struct bytes text, const char *word, size_t size) {
    for (size_t i = 0; i + size <= text.size; i++) {
        size_t same = 0;
        while (same < size && ascii_lower(text.data[i + same]) == (uint8_t)word[same]) same++;
        if (same == size) return true;
    }
    return false;
}

bool words_within(const struct words *words, struct bytes text) {
    size_t i = 0;
    while (i < words->count && text_has(text, words->words[i], words->sizes[i])) i++;
    return i == words->count;
}

bool words_take(const struct words *words, const struct item *item) {
    return words_within(words, item->text) || person_find(&words->person, item->text, item->type).closeness != PERSON_ABSENT;
}

uint64_t words_where(const struct words *words, struct key_index index) {
    uint64_t sets = KEYS_EVERYWHERE;
    for (size_t i = 0; i < words->count && sets != 0; i++)
        sets &= substring_where(index, bytes_of(words->words[i], words->sizes[i]));
    return sets == KEYS_EVERYWHERE ? sets : sets | text_keys_where(&words->person, index.places, index.context);
}
