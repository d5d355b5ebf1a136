/* The words, and the faults that they show. */
#define _GNU_SOURCE /* memmem */
#include "tests/world/markers/markers.h"

#include <assert.h>
#include <ctype.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#define WORDS_MAX 6000
#define OPEN_MAX  64

/* The first RESTRICTED_MAX are d's values. */
struct word words[WORDS_MAX];
size_t word_count;
static size_t restricted_count;

static struct word *word_fill(size_t index, const char *owner, const char *field) {
    struct word *word = &words[index];
    *word = (struct word){.restricted = index < RESTRICTED_MAX};
    snprintf(word->text, sizeof word->text, "zq%04u.example", (unsigned)index % 10000);
    snprintf(word->place, sizeof word->place, "%.40s: %.50s", owner, field);
    return word;
}

void words_reset(void) {
    restricted_count = 0;
    for (word_count = 0; word_count < RESTRICTED_MAX; word_count++) word_fill(word_count, "d", "an unused value");
}

struct word *word_new(const char *owner, const char *field, enum content content) {
    assert(word_count < WORDS_MAX);
    struct word *word = word_fill(word_count++, owner, field);
    word->content = content;
    return word;
}

struct word *word_restricted(const char *owner, const char *field) {
    assert(restricted_count < RESTRICTED_MAX);
    return word_fill(restricted_count++, owner, field);
}

void words_restricted_list(struct buf *out) {
    for (size_t i = 0; i < RESTRICTED_MAX; i++) buf_put_format(out, "%s\n", words[i].text);
}

struct word *word_next(struct bytes *text) {
    for (const uint8_t *at; text->size > 0 && (at = memmem(text->data, text->size, "zq", 2));) {
        *text = bytes_of(at + 2, text->size - (size_t)(at + 2 - text->data));
        size_t index = 0, digits = 0;
        for (; digits < 4 && digits < text->size && isdigit(text->data[digits]); digits++)
            index = 10 * index + (size_t)(text->data[digits] - '0');
        if (digits == 4 && index < word_count && text->size > 5 && memcmp(text->data + 4, ".e", 2) == 0) return &words[index];
    }
    return NULL;
}

/* --- faults --- */

static struct buf told; /* the cells, each between line feeds */
static size_t fault_count;
static bool named[OPEN_MAX];

void fault(const char *cell, const char *format, ...) {
    char line[2 * PLACE_BYTES];
    va_list arguments;
    for (size_t i = 0; open_cells[i]; i++) {
        assert(i < OPEN_MAX);
        if (strncmp(cell, open_cells[i], strlen(open_cells[i])) != 0) continue;
        named[i] = true;
        return;
    }
    snprintf(line, sizeof line, "\n%s\n", cell);
    if (told.size > 0 && memmem(told.data, told.size, line, strlen(line))) return;
    buf_put_text(&told, line);
    fault_count++;
    fprintf(stderr, "%s -- ", cell);
    va_start(arguments, format);
    vfprintf(stderr, format, arguments);
    va_end(arguments);
    fputc('\n', stderr);
}

size_t faults_taken(void) {
    const size_t count = fault_count;
    fault_count = 0;
    buf_free(&told);
    return count;
}

void faults_of_closed_cells(void) {
    for (size_t i = 0; open_cells[i]; i++) {
        if (!named[i]) fprintf(stderr, "'%s' no longer leaks: take it out of open_cells\n", open_cells[i]);
        fault_count += !named[i];
    }
}
