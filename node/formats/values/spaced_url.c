#define _GNU_SOURCE /* mempcpy */
#include "node/formats/values/spaced_url.h"

#include "node/formats/text/blanks.h"
#include "node/formats/values/prose.h"
#include "node/formats/values/url_form.h"

#include <ctype.h>
#include <string.h>

/* Does the word end a path: in a slash, or in a file's ending such as ".zip"? */
static bool ends_path(struct bytes word) {
    size_t size = 0;
    if (word.size > 1 && word.data[word.size - 1] == '/') return true;
    while (size < word.size && isalnum(word.data[word.size - 1 - size])) size++;
    const uint8_t *ending = word.data + word.size - size;
    return size >= 2 && size <= 5 && size < word.size && ending[-1] == '.' && (isalpha(ending[0]) || isalpha(ending[1]));
}

/* "file.zip" could be a domain, but is more likely the end of a path. */
static bool is_value(struct bytes word, struct arena *arena) {
    struct reading reading;
    const char *reason;
    if (reading_value(&reading, OBSERVABLE_TEXT, READING_PUBLISH, word, arena, &reason) != OK) return false;
    return reading.value.kind != OBSERVABLE_DOMAIN || !prose_file_name(reading.value.value);
}

static bool whole_read(struct reading *url, struct bytes text, struct arena *arena) {
    struct reading whole;
    const char *reason;
    uint8_t *escaped = arena_take(arena, 3 * text.size), *end = escaped;
    if (!escaped) return false;
    for (size_t i = 0; i < text.size; i++) end = text.data[i] == ' ' ? mempcpy(end, "%20", 3) : mempcpy(end, text.data + i, 1);
    if (reading_value(&whole, OBSERVABLE_TEXT, READING_PUBLISH, bytes_of(escaped, (size_t)(end - escaped)), arena, &reason) != OK)
        return false;
    *url = whole;
    return true;
}

enum spaced_url spaced_url_read(struct reading *url, struct bytes text, struct arena *arena) {
    struct bytes rest = text, last = {0};
    struct url_comparable form;
    bool words = false, values = false;
    const struct bytes first = blanks_word_take(&rest);
    if (url->value.kind != OBSERVABLE_URL || rest.size == 0 || rest.data[0] != ' ') return SPACED_URL_NONE;
    if (!url_comparable(&form, url->value.value) || form.request.size < 2) return SPACED_URL_NONE;
    for (struct bytes word; (word = blanks_word_take(&rest)).size > 0; last = word)
        *(is_value(word, arena) ? &values : &words) = true;
    if (!words) return SPACED_URL_NONE;
    return !values && !ends_path(first) && ends_path(last) && whole_read(url, text, arena) ? SPACED_URL_WHOLE : SPACED_URL_DOUBTFUL;
}
