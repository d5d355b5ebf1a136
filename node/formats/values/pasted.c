#include "node/formats/values/pasted.h"

#include "node/formats/values/extract.h"
#include "node/formats/values/prose.h"
#include "node/formats/values/reading.h"
#include "node/formats/values/valueset.h"

#include <ctype.h>
#include <stdlib.h>

struct pasting {
    struct pasted *out;
    struct valueset seen;
    struct arena arena;
    bool counts; /* values are only counted */
    bool failed;
};

static void value_add(struct pasting *pasting, struct observable value) {
    if (pasting->counts) {
        pasting->out->count++;
        return;
    }
    if (valueset_has(&pasting->seen, value.kind, value.value)) return;
    pasting->failed |= !valueset_add(&pasting->seen, value);
    observable_text(&pasting->out->values, value);
    buf_put_u8(&pasting->out->values, 0);
    pasting->out->count++;
}

static void extracted_add(void *context, const struct extract_value *found) { value_add(context, found->value); }

static void sentences_read(struct pasting *pasting, struct bytes text) {
    pasting->failed |= extract_text(text, extracted_add, pasting) != OK;
    pasting->out->words = true;
}

/* Adds the values of a line that is one value, an address range, or several values with separators. False if the line has anything
   else. */
static bool enumeration_read(struct pasting *pasting, struct bytes line) {
    struct observable networks[READING_NETWORKS_MAX];
    const char *reason;
    size_t count = reading_networks(networks, line, &pasting->arena, &reason);
    for (size_t i = 0; i < count; i++) value_add(pasting, networks[i]);
    if (count > 0) return true;
    const size_t room = line.size / 4 + 1;
    struct reading *readings = calloc(room, sizeof *readings);
    pasting->failed |= !readings;
    if (readings) count = reading_several(readings, room, READING_SEARCH, line, &pasting->arena);
    if (readings && count == 0)
        count = reading_value(readings, OBSERVABLE_TEXT, READING_SEARCH, line, &pasting->arena, &reason) == OK;
    for (size_t i = 0; i < count; i++) value_add(pasting, readings[i].value);
    free(readings);
    return count > 0;
}

/* Adds the values of one pasted line. If the pasted text is a column, a single word of no known kind is also taken as a value, such
   as a mutex, a file name or an account. */
static void line_read(struct pasting *pasting, struct bytes line, bool column) {
    arena_reset(&pasting->arena);
    line = reading_plain(line, &pasting->arena);
    if (line.size == 0 || enumeration_read(pasting, line)) return;
    const bool word = !memchr(line.data, ' ', line.size) && !memchr(line.data, 0, line.size);
    const struct observable text = {OBSERVABLE_TEXT, line};
    if (column && word && !prose_valued(line) && observable_valid(text))
        value_add(pasting, text);
    else
        sentences_read(pasting, line);
}

/* True if the whole pasted text is one value: the common case, which needs no further memory. False for a URL or e-mail address
   with a separator such as a comma in it, because another value may follow that separator. */
static bool is_single(struct bytes text, struct arena *arena) {
    struct reading readings[2];
    const char *reason;
    if (reading_value(readings, OBSERVABLE_TEXT, READING_SEARCH, text, arena, &reason) != OK) return false;
    /* an apparent domain that ends in a digit, such as "192.0.2.8-9", may be an address range, which is not a single value */
    if (readings->value.kind == OBSERVABLE_DOMAIN) return !isdigit(text.data[text.size - 1]);
    if (readings->value.kind != OBSERVABLE_URL && readings->value.kind != OBSERVABLE_EMAIL) return true;
    return !memchr(text.data, ',', text.size) && !memchr(text.data, ';', text.size) && !memchr(text.data, '|', text.size);
}

enum err pasted_read(struct pasted *out, struct bytes text) {
    struct pasting pasting = {.out = out};
    buf_clear(&out->values);
    out->count = 0;
    out->words = false;
    while (text.size > 0 && text.data[text.size - 1] <= ' ') text.size--;
    if (text.size > 0 && !is_single(text, &pasting.arena)) {
        const bool column = memchr(text.data, '\n', text.size) != NULL, prose = prose_mostly(text);
        pasting.failed = !valueset_init(&pasting.seen, 1);
        if (prose && !pasting.failed) sentences_read(&pasting, text);
        for (size_t at = 0, size; !prose && !pasting.failed && at < text.size; at += size + 1) {
            const uint8_t *newline = memchr(text.data + at, '\n', text.size - at);
            size = newline ? (size_t)(newline - text.data) - at : text.size - at;
            line_read(&pasting, bytes_of(text.data + at, size), column);
        }
        valueset_free(&pasting.seen);
        if (out->count == 1 && !out->values.failed && bytes_equal_text(text, (const char *)out->values.data)) out->count = 0;
    }
    arena_free(&pasting.arena);
    return pasting.failed ? ERR_MEMORY : buf_result(&out->values);
}

enum err pasted_other_lines(struct bytes text, pasted_line_visit *visit, void *context) {
    struct pasted values = {0};
    struct pasting pasting = {.out = &values, .counts = true};
    while (text.size > 0 && text.data[text.size - 1] <= ' ') text.size--;
    const bool column = text.size > 0 && memchr(text.data, '\n', text.size) != NULL && !prose_mostly(text);
    while (text.size > 0 && !pasting.failed) {
        const uint8_t *newline = memchr(text.data, '\n', text.size);
        struct bytes line = bytes_of(text.data, newline ? (size_t)(newline - text.data) : text.size);
        text = bytes_of(line.data + line.size + !!newline, text.size - line.size - !!newline);
        while (line.size > 0 && line.data[line.size - 1] <= ' ') line.size--;
        values.count = 0;
        values.words = false;
        line_read(&pasting, line, column);
        if (values.words) visit(context, line, values.count > 0);
    }
    arena_free(&pasting.arena);
    return pasting.failed ? ERR_MEMORY : OK;
}
