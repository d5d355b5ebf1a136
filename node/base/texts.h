/* texts: small questions about a text. */
#ifndef NODE_TEXTS_H
#define NODE_TEXTS_H

#include "crypto/bytes.h"

#include <strings.h>

static inline uint8_t ascii_lower(uint8_t c) { return c >= 'A' && c <= 'Z' ? c | 0x20 : c; }

/* `room` has the text's size. */
static inline struct bytes bytes_lowered(uint8_t *room, struct bytes text) {
    for (size_t i = 0; i < text.size; i++) room[i] = ascii_lower(text.data[i]);
    return bytes_of(room, text.size);
}

/* Without spaces and control characters around it. node/formats/text/blanks.h also knows Unicode's spaces. */
static inline struct bytes bytes_trimmed(struct bytes text) {
    while (text.size > 0 && text.data[0] <= ' ') text = bytes_of(text.data + 1, text.size - 1);
    while (text.size > 0 && text.data[text.size - 1] <= ' ') text.size--;
    return text;
}

static inline struct bytes bytes_trimmed_of(struct bytes text, const char *signs) {
    while (text.size > 0 && text.data[0] && strchr(signs, text.data[0])) text = bytes_of(text.data + 1, text.size - 1);
    while (text.size > 0 && text.data[text.size - 1] && strchr(signs, text.data[text.size - 1])) text.size--;
    return text;
}

static inline bool bytes_ends(struct bytes text, const char *end) {
    return text.size >= strlen(end) && memcmp(text.data + text.size - strlen(end), end, strlen(end)) == 0;
}

static inline bool text_begins(const char *text, const char *start) { return strncmp(text, start, strlen(start)) == 0; }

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
        if (ascii_lower(text.data[i]) != (uint8_t)lower[i]) return false;
    return true;
}

static inline void text_cut_copy(char *out, size_t size, struct bytes text) {
    size_t length = text.size < size ? text.size : size - 1;
    if (length > 0) memcpy(out, text.data, length);
    out[length] = 0;
}

#endif
