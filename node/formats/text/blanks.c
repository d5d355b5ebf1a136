#include "node/formats/text/blanks.h"

#include "node/base/texts.h"

static bool plain(uint8_t c) { return c == ' ' || (c >= '\t' && c <= '\r'); }

/* True for these blank characters in UTF-8: U+00A0, U+00AD, U+200B to U+200F, U+202F, U+2060, U+3000, U+FEFF, and the other spaces
   from U+2000 on. */
static bool wide(const uint8_t *at) {
    if (at[0] == 0xe2 && at[1] == 0x80) return at[2] <= 0x8f || at[2] == 0xaf;
    return (at[0] == 0xe2 && at[1] == 0x81 && at[2] == 0xa0) || (at[0] == 0xe3 && at[1] == 0x80 && at[2] == 0x80) ||
           (at[0] == 0xef && at[1] == 0xbb && at[2] == 0xbf);
}

static bool narrow(const uint8_t *at) { return at[0] == 0xc2 && (at[1] == 0xa0 || at[1] == 0xad); }

struct bytes blanks_off(struct bytes text) {
    if (text.size == 0) return text;
    const uint8_t *at = text.data, *end = text.data + text.size;
    while (at < end) {
        size_t size = plain(*at) ? 1 : *at < 0x80 ? 0 : end - at >= 2 && narrow(at) ? 2 : end - at >= 3 && wide(at) ? 3 : 0;
        if (size == 0) break;
        at += size;
    }
    while (at < end) {
        const uint8_t *last = end - 1;
        size_t size = plain(*last)                       ? 1
                      : *last < 0x80                     ? 0
                      : end - at >= 2 && narrow(end - 2) ? 2
                      : end - at >= 3 && wide(end - 3)   ? 3
                                                         : 0;
        if (size == 0) break;
        end -= size;
    }
    return bytes_of(at, (size_t)(end - at));
}

struct bytes blanks_word_take(struct bytes *text) {
    size_t start = 0, end;
    while (start < text->size && plain(text->data[start])) start++;
    for (end = start; end < text->size && !plain(text->data[end]);) end++;
    const struct bytes word = bytes_of(text->data + start, end - start);
    *text = bytes_of(text->data + end, text->size - end);
    return word;
}

struct bytes blanks_part_take(struct bytes *list, const char *signs) {
    struct bytes part = bytes_of(list->data, 0);
    while (part.size < list->size && !(list->data[part.size] && strchr(signs, list->data[part.size]))) part.size++;
    *list = bytes_trimmed_of(bytes_of(list->data + part.size, list->size - part.size), signs);
    return blanks_off(part);
}
