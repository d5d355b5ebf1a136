/* texts: small questions about a text. */
#ifndef NODE_TEXTS_H
#define NODE_TEXTS_H

#include "crypto/bytes.h"

#include <strings.h>

static inline bool bytes_begins(struct bytes text, const char *start) {
    return text.size >= strlen(start) && memcmp(text.data, start, strlen(start)) == 0;
}

static inline int hex_digit_value(uint8_t c) {
    if (c >= '0' && c <= '9') return c - '0';
    c |= 0x20;
    return c >= 'a' && c <= 'f' ? c - 'a' + 10 : -1;
}

static inline bool bytes_begins_any_case(struct bytes text, const char *word) {
    return text.size >= strlen(word) && strncasecmp((const char *)text.data, word, strlen(word)) == 0;
}

static inline bool text_ends(const char *text, const char *end) {
    return strlen(text) >= strlen(end) && strcmp(text + strlen(text) - strlen(end), end) == 0;
}

static inline bool bytes_same_any_case(struct bytes text, const char *lower) {
    if (text.size != strlen(lower)) return false;
    for (size_t i = 0; i < text.size; i++)
        if ((text.data[i] >= 'A' && text.data[i] <= 'Z' ? text.data[i] | 0x20 : text.data[i]) != (uint8_t)lower[i]) return false;
    return true;
}

static inline void text_cut_copy(char *out, size_t size, struct bytes text) {
    size_t length = text.size < size ? text.size : size - 1;
    if (length > 0) memcpy(out, text.data, length);
    out[length] = 0;
}

#endif
