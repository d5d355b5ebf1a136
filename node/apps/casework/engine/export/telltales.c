#include "node/apps/casework/engine/export/telltales.h"

#include "node/base/hashtable.h"
#include "node/formats/text/month_words.h"
#include "node/formats/text/name_part.h"

#include <ctype.h>

#define WORDS_MAX 8 /* of a name */

void telltales_free(struct telltales *telltales) {
    multimap_free(&telltales->births);
    multimap_free(&telltales->open_births);
    multimap_free(&telltales->names);
    multimap_free(&telltales->open_names);
}

static bool has(const struct multimap *map, uint64_t hash, uint64_t *owner) {
    return multimap_next(map, hash, &(uint32_t){0}, owner);
}

static void note(struct telltales *telltales, struct multimap *map, uint64_t hash, uint64_t owner) {
    if (!has(map, hash, &(uint64_t){0})) telltales->failed |= !multimap_add(map, hash, owner);
}

/* --- dates of birth --- */

static uint64_t date_hash(uint32_t date) { return hashtable_hash(bytes_of(&date, sizeof date)); }

void telltales_birth(struct telltales *telltales, uint32_t born, size_t owner) {
    struct multimap *map = owner == TELLTALES_NONE ? &telltales->open_births : &telltales->births;
    if (born % 100 == 0) return; /* a year alone is many people's */
    note(telltales, map, date_hash(born), owner);
    note(telltales, map, date_hash(born % 1'000'000), owner);
}

struct token {
    uint32_t number;
    size_t digits; /* 0: it is a word, whose number is that of its month, if it is one */
    uint8_t after; /* the sign that follows it */
};

/* Passes over what may stand inside a date: the "th" of "6th", "of", "de". */
static bool token_next(struct token *out, struct bytes *text) {
    for (size_t at = 0, end; at < text->size; at = end) {
        const bool number = isdigit(text->data[at]);
        *out = (struct token){};
        for (end = at;
             end < text->size && (number ? isdigit(text->data[end]) : isalpha(text->data[end]) || text->data[end] >= 0x80);)
            out->number = out->number * 10 + (text->data[end++] & 0x0fu);
        if (!number && end - at < 3) end += end == at;
        if (!number && end - at < 3) continue;
        out->digits = number ? end - at : 0;
        out->after = end < text->size ? text->data[end] : 0;
        if (!number) out->number = month_of_word(bytes_of(text->data + at, end - at));
        *text = bytes_of(text->data + end, text->size - end);
        return true;
    }
    return false;
}

static size_t owner_of(const struct telltales *telltales, uint32_t year, struct token month, struct token day) {
    uint64_t owner;
    if (month.digits > 2 || month.number - 1 >= 12 || day.digits == 0 || day.digits > 2) return TELLTALES_NONE;
    const uint64_t hash = date_hash(year * 10000 + month.number * 100 + day.number);
    return has(&telltales->births, hash, &owner) && !has(&telltales->open_births, hash, &(uint64_t){0}) ? owner : TELLTALES_NONE;
}

size_t telltales_birth_in(const struct telltales *telltales, struct bytes text) {
    size_t owner = TELLTALES_NONE;
    struct token first = {}, second = {}, third;
    for (; owner == TELLTALES_NONE && telltales->births.count > 0 && token_next(&third, &text); first = second, second = third) {
        /* A year of two digits counts only in "06.05.14" or "6/5/14", and not in a time or an address. */
        const bool short_year = third.digits == 2 && first.after == second.after && (first.after == '.' || first.after == '/');
        if (first.digits == 4) owner = owner_of(telltales, first.number, second, third);
        if (third.digits != 4 && !short_year) continue;
        if (owner == TELLTALES_NONE) owner = owner_of(telltales, third.number, second, first);
        if (owner == TELLTALES_NONE) owner = owner_of(telltales, third.number, first, second);
    }
    return owner;
}

/* --- names --- */

void telltales_name(struct telltales *telltales, struct bytes name, bool foreign) {
    const bool surname_first = name.size > 0 && memchr(name.data, ',', name.size);
    uint64_t words[WORDS_MAX];
    size_t count = 0;
    for (struct name_part part; count < WORDS_MAX && name_part_next(&part, &name);)
        if (!part.minor) words[count++] = part.hash;
    for (size_t i = 0; i + 1 < count; i++)
        note(telltales, foreign ? &telltales->names : &telltales->open_names,
             surname_first ? words[0] + words[i + 1] : words[count - 1] + words[i], 0);
}

bool telltales_name_in(const struct telltales *telltales, struct bytes text) {
    uint64_t before = 0, none;
    for (struct name_part part; telltales->names.count > 0 && name_part_next(&part, &text);) {
        if (part.minor) continue;
        const uint64_t pair = has(&telltales->names, before + part.hash, &none) ? before + part.hash : before + part.stem;
        if (has(&telltales->names, pair, &none) && !has(&telltales->open_names, pair, &none)) return true;
        before = part.hash;
    }
    return false;
}
