#include "node/formats/affected/known.h"

#include "node/base/fields.h"
#include "node/base/texts.h"
#include "node/formats/text/fold.h"

#include <assert.h>
#include <ctype.h>
#include <pthread.h>

#define KNOWN_MAX 64
#define LINES_MAX 4096

static const uint8_t known_text[] = {
#embed "node/formats/affected/known_formats.txt"
};

static struct known all[KNOWN_MAX];
static struct known_line lines[LINES_MAX];
static size_t count;

static const struct known *named(struct bytes name) {
    const struct known *known = all;
    while (known < all + count && !bytes_equal_text(name, known->name)) known++;
    assert(known < all + count);
    return known;
}

static void all_read(void) {
    struct known_line *end = lines;
    for (struct bytes text = bytes_of(known_text, sizeof known_text); text.size > 0;) {
        struct known_line own = {.rest = fields_split(&text, '\n')};
        own.verb = fields_split(&own.rest, ' ');
        if (own.verb.size == 0 || own.verb.data[0] == '#') continue;
        if (bytes_equal_text(own.verb, "format") || bytes_equal_text(own.verb, "section")) {
            assert(count < KNOWN_MAX);
            all[count] = (struct known){.format = own.verb.data[0] == 'f', .lines = end, .end = end};
            text_cut_copy(all[count++].name, sizeof all->name, own.rest);
            continue;
        }
        const struct known from = bytes_equal_text(own.verb, "like") ? *named(own.rest) : (struct known){"", false, &own, &own + 1};
        assert(from.end - from.lines <= lines + LINES_MAX - end);
        for (const struct known_line *line = from.lines; line < from.end; line++) *end++ = *line;
        all[count - 1].end = end;
    }
}

const struct known *known_at(size_t index) {
    static pthread_once_t once = PTHREAD_ONCE_INIT;
    pthread_once(&once, all_read);
    return index < count ? &all[index] : NULL;
}

const struct known *known_section(const char *name) {
    (void)known_at(0);
    return named(bytes_of_text(name));
}

bool known_next(const struct known *known, const char *verb, const struct known_line **line, struct bytes *rest) {
    for (*line = *line ? *line + 1 : known->lines; *line < known->end; ++*line) {
        if ((*line)->verb.data[0] != (uint8_t)verb[0] || !bytes_equal_text((*line)->verb, verb)) continue;
        *rest = (*line)->rest;
        return true;
    }
    return false;
}

void affected_header_add(struct affected_header *header, struct bytes name) {
    static const char wrapper[] = "_source."; /* Elasticsearch's, around each document */
    if (header->count == CSV_COLUMNS_MAX) return;
    char *key = header->keys[header->count++];
    if (bytes_begins(name, wrapper)) name = bytes_of(name.data + strlen(wrapper), name.size - strlen(wrapper));
    const uint8_t *bracket = name.size > 2 && name.data[name.size - 1] == ')' ? memchr(name.data + 1, '(', name.size - 1) : NULL;
    if (bracket) name.size = (size_t)(bracket - name.data);
    if (!fold(key, AFFECTED_KEY_BYTES, name, true)) key[0] = 0;
    for (char *space = key; (space = strchr(space, ' '));) *space = '_';
}

static bool names(struct bytes field, const char *key) {
    for (size_t i = 0; i < field.size; i++) {
        if (field.data[i] == '*') return true;
        if (!isalnum(field.data[i])) continue;
        key += *key == '_';
        if ((uint8_t)*key++ != ascii_lower(field.data[i])) return false;
    }
    return *key == 0;
}

size_t known_column(const struct affected_header *header, struct bytes field, size_t from) {
    while (from < header->count && !names(field, header->keys[from])) from++;
    return from;
}

bool known_has(const struct affected_header *header, struct bytes needs, const char *given) {
    while (needs.size > 0) {
        bool has = false;
        for (struct bytes fields = fields_split(&needs, ' '); fields.size > 0 && !has;) {
            const struct bytes field = fields_split(&fields, '|');
            has = known_column(header, field, 0) < header->count;
            for (struct bytes rest = bytes_of_text(given); rest.size > 0;) has |= bytes_equal(fields_split(&rest, ' '), field);
        }
        if (!has) return false;
    }
    return true;
}

bool known_fits(const struct known *known, const struct affected_header *header, const char *given) {
    struct bytes needs;
    for (const struct known_line *line = NULL; known_next(known, "needs", &line, &needs);)
        if (known_has(header, needs, given)) return true;
    return false;
}

static bool needed(const char *key) {
    struct bytes needs;
    for (size_t i = 0; known_at(i); i++)
        for (const struct known_line *line = NULL; all[i].format && known_next(&all[i], "needs", &line, &needs);)
            while (needs.size > 0)
                for (struct bytes fields = fields_split(&needs, ' '); fields.size > 0;)
                    if (names(fields_split(&fields, '|'), key)) return true;
    return false;
}

void known_header_add(struct affected_header *header, struct bytes name) {
    const size_t at = header->count;
    affected_header_add(header, name);
    if (header->count > at && (known_column(header, bytes_of_text(header->keys[at]), 0) < at || !needed(header->keys[at])))
        header->count = at;
}
