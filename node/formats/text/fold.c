#include "node/formats/text/fold.h"

#include "node/base/contains.h"
#include "node/formats/text/latin.h"

#include <string.h>

/* The size in bytes of a space, dash or other word separator at this position; 0: there is none. Covers U+00A0 to U+00BF, U+2000 to
   U+206F and U+3000. */
static size_t mark_size(struct bytes text, size_t at) {
    const uint8_t *c = text.data + at;
    if (at + 1 < text.size && c[0] == 0xc2) return 2;
    if (at + 2 < text.size && c[0] == 0xe2 && (c[1] == 0x80 || c[1] == 0x81)) return 3;
    return at + 2 < text.size && c[0] == 0xe3 && c[1] == 0x80 && c[2] == 0x80 ? 3 : 0;
}

static bool letter(uint8_t c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c >= 0x80; }

/* The same, also for U+3001 to U+303F, and for those wide forms of ASCII (U+FF01 to U+FF5E) that are no letters or digits. */
static size_t wide_mark_size(struct bytes text, size_t at) {
    const uint8_t *c = text.data + at;
    if (at + 2 < text.size && c[0] == 0xe3 && c[1] == 0x80) return 3;
    if (at + 2 >= text.size || c[0] != 0xef || (c[1] != 0xbc && c[1] != 0xbd)) return mark_size(text, at);
    return letter((uint8_t)((c[1] == 0xbc ? 0x20 : 0x60) + (c[2] & 0x3f))) ? 0 : 3;
}

/* Returns the byte `c` of a UTF-8 text in lower case. Handles ASCII capitals, and the second byte of the capitals U+00C0 to U+00DE,
   which it recognises by the preceding byte `before`. */
static uint8_t lower(uint8_t before, uint8_t c) {
    if (c >= 'A' && c <= 'Z') return c | 0x20;
    return before == 0xc3 && c >= 0x80 && c <= 0x9e && c != 0x97 ? c + 0x20 : c;
}

static bool words_put(char *out, size_t room, struct bytes text, bool camel, bool wide) {
    size_t size = 0, mark;
    bool parted = false;
    uint8_t before = 0;
    for (size_t i = 0; i < text.size; i++) {
        uint8_t c = text.data[i];
        mark = c < 0x80 ? 0 : wide ? wide_mark_size(text, i) : mark_size(text, i);
        if (mark > 0 || !letter(c)) {
            parted = true;
            i += mark > 0 ? mark - 1 : 0;
            continue;
        }
        if (camel && before >= 'a' && before <= 'z' && c >= 'A' && c <= 'Z') parted = true;
        if (size + 3 > room) {
            out[size] = 0;
            return false;
        }
        if (parted && size > 0) out[size++] = ' ';
        parted = false;
        out[size++] = (char)lower(before, c);
        before = c;
    }
    out[size] = 0;
    return true;
}

bool fold(char *out, size_t room, struct bytes text, bool camel) { return words_put(out, room, text, camel, false); }

bool fold_wide(char *out, size_t room, struct bytes text) {
    const bool whole = words_put(out, room, text, false, true);
    for (uint8_t *at = (uint8_t *)out; *at; at++) {
        if ((at[0] != 0xc4 && at[0] != 0xc5) || (at[1] & 0xc0) != 0x80) continue;
        const uint32_t point = latin_lower((at[0] & 0x1fu) << 6 | (at[1] & 0x3f));
        if (point < 0x80) continue; /* the Turkish capital I with a dot, whose small letter has another size */
        at[0] = (uint8_t)(0xc0 | point >> 6);
        at[1] = (uint8_t)(0x80 | (point & 0x3f));
    }
    return whole;
}

/* For a letter from U+0380 to U+067F; 0: it is left out. */
static uint32_t letter_plain(uint32_t point, bool last) {
    static const uint32_t marked[] = U"άέήίόύώϊϋΐΰёأإآى", plain[] = U"αεηιουωιυιυеاااي";
    if (point == 0x640 || (point >= 0x64b && point <= 0x652)) return 0;
    point = latin_lower(point);
    for (size_t i = 0; marked[i]; i++)
        if (marked[i] == point) return plain[i];
    return point == U'σ' && last ? U'ς' : point;
}

bool fold_scripts(char *out, size_t room, struct bytes text, bool camel) {
    const bool whole = fold(out, room, text, camel);
    uint8_t *to = (uint8_t *)out;
    for (const uint8_t *at = to; *at;) {
        if (at[0] < 0xce || at[0] > 0xd9 || (at[1] & 0xc0) != 0x80) {
            *to++ = *at++;
            continue;
        }
        const uint32_t point = letter_plain((at[0] & 0x1fu) << 6 | (at[1] & 0x3f), at[2] == 0 || at[2] == ' ');
        at += 2;
        if (point == 0) continue;
        *to++ = (uint8_t)(0xc0 | point >> 6);
        *to++ = (uint8_t)(0x80 | (point & 0x3f));
    }
    *to = 0;
    return whole;
}

/* strstr builds a table at each call, and most words that are asked for are absent. */
static const char *whole_find(const char *text, const char *words, char bound) {
    const size_t size = strlen(words);
    if (!bytes_contain_text(bytes_of_text(text), words)) return nullptr;
    for (const char *at = text; (at = strstr(at, words)) != nullptr; at++)
        if ((at == text || at[-1] == bound) && (at[size] == 0 || at[size] == bound)) return at;
    return nullptr;
}

const char *fold_find(const char *folded, const char *words) { return whole_find(folded, words, ' '); }

bool fold_among(const char *phrases, const char *folded) { return phrases && folded[0] && whole_find(phrases, folded, '|'); }
