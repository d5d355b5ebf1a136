#define _GNU_SOURCE /* makes the C library declare memmem */
#include "node/neverblock/textlist.h"

#include "node/base/fields.h"
#include "node/base/texts.h"
#include "node/formats/values/observable.h"

#include <stdio.h>
#include <stdlib.h>

#define LINE_BYTES_MAX 1024

struct reading {
    struct lists_writer *writer;
    const struct textlist_options *options;
    struct textlist_result *result;
    struct arena arena;
    struct lists_about about;
    unsigned line;
    uint32_t entries; /* number of entries in the current list */
    bool begun;       /* the header of the never-block list that is being converted has been written to the output */
};

/* True if the text begins with these words, ignoring case. *rest gets what follows. */
static bool begins(struct bytes text, const char *words, struct bytes *rest) {
    size_t size = strlen(words);
    if (!bytes_begins_any_case(text, words)) return false;
    *rest = bytes_trimmed(bytes_of(text.data + size, text.size - size));
    return true;
}

static void refuse(struct reading *reading, struct bytes value, const char *why) {
    struct textlist_result *result = reading->result;
    if (result->refused++ > 0) return;
    snprintf(result->problem, sizeof result->problem, "%s:%u: \"%.*s\": %s", reading->options->file, reading->line,
             (int)(value.size < 80 ? value.size : 80), (const char *)value.data, why);
}

bool textlist_heading(struct bytes line, struct bytes *name) {
    line = bytes_trimmed(line);
    return line.size > 0 && line.data[0] == '#' && begins(bytes_trimmed(bytes_of(line.data + 1, line.size - 1)), "list:", name) &&
           name->size > 0 && name->size <= LISTS_NAME_BYTES_MAX;
}

/* Reads the lines "# list: NAME" and "# date: DATE". */
static void comment_take(struct reading *reading, struct bytes line) {
    struct bytes rest;
    if (textlist_heading(line, &rest)) {
        text_cut_copy(reading->about.name, sizeof reading->about.name, rest);
        reading->begun = false;
        reading->entries = 0;
    }
    if (begins(bytes_trimmed(bytes_of(line.data + 1, line.size - 1)), "date:", &rest) && !reading->begun)
        text_cut_copy(reading->about.date, sizeof reading->about.date, rest);
}

static void put(struct reading *reading, enum lists_match match, struct observable value) {
    if (!reading->begun) lists_write_list(reading->writer, &reading->about);
    reading->begun = true;
    if (reading->options->entries_max > 0 && reading->entries == reading->options->entries_max) return;
    lists_write_entry(reading->writer, match, value);
    reading->entries++;
    reading->result->taken++;
}

/* In a CSV row such as "1,popular.example", returns the first field that has a dot, and so may be a domain name. A line without a
   comma is returned whole. */
static struct bytes field_of(struct bytes line) {
    for (struct bytes left = line; memchr(line.data, ',', line.size);) {
        const uint8_t *comma = memchr(left.data, ',', left.size);
        struct bytes field = bytes_trimmed(bytes_of(left.data, comma ? (size_t)(comma - left.data) : left.size));
        if (field.size > 2 && field.data[0] == '"') field = bytes_of(field.data + 1, field.size - 2);
        if (memchr(field.data, '.', field.size)) return field;
        if (!comma) return bytes_of(line.data, 0);
        left = bytes_of(comma + 1, left.size - field.size > 0 ? (size_t)(left.data + left.size - comma - 1) : 0);
    }
    return line;
}

enum err textlist_value(struct observable *out, struct bytes text, struct arena *arena, const char **reason) {
    enum err err = observable_of_list(out, text, arena, reason);
    if (err != OK && !memchr(text.data, '.', text.size) && !memchr(text.data, ':', text.size))
        err = observable_normalise(out, OBSERVABLE_DOMAIN, text, arena, reason);
    if (err != OK || out->kind == OBSERVABLE_DOMAIN || out->kind == OBSERVABLE_IPV4 || out->kind == OBSERVABLE_IPV6) return err;
    *reason =
        "only names, addresses and networks can be protected; for a URL, give its host's name, which also protects its front page";
    return ERR_SYNTAX;
}

static void value_take(struct reading *reading, struct bytes text, enum lists_match match) {
    struct observable value;
    const char *why = "not a name, address or network";
    if (text.size > 2 && text.data[0] == '*' && text.data[1] == '.') {
        if (match == LISTS_ANYWAY) return refuse(reading, text, "\"block anyway\" takes single values, not all names below one");
        match = LISTS_TREE;
        text = bytes_of(text.data + 2, text.size - 2);
    }
    arena_reset(&reading->arena);
    if (textlist_value(&value, text, &reading->arena, &why) != OK) return refuse(reading, text, why);
    put(reading, match, value);
}

static bool is_rank(struct bytes field) {
    for (size_t i = 0; i < field.size; i++)
        if (field.data[i] < '0' || field.data[i] > '9') return false;
    return true;
}

struct bytes textlist_field(struct bytes field, bool leads) {
    field = bytes_trimmed(field);
    if (field.size > 2 && field.data[0] == '"' && field.data[field.size - 1] == '"')
        field = bytes_of(field.data + 1, field.size - 2);
    return leads && is_rank(field) ? bytes_of(field.data, 0) : field;
}

static void fields_take(struct reading *reading, struct bytes line) {
    for (bool first = true; line.size > 0; first = false) {
        const struct bytes field = fields_split(&line, ','), value = textlist_field(field, first && line.size > 0);
        if (value.size > 0) value_take(reading, value, LISTS_EXACT);
    }
}

bool textlist_exception(struct bytes text, struct bytes *value) {
    text = bytes_trimmed(text);
    if (!begins(text, "block anyway", value) && !begins(text, "block-anyway", value)) return false;
    if (value->size > 0 && value->data[0] == ':') *value = bytes_trimmed(bytes_of(value->data + 1, value->size - 1));
    return true;
}

static void entry_take(struct reading *reading, struct bytes text) {
    struct bytes rest;
    if (textlist_exception(text, &rest)) {
        if (!reading->options->exceptions)
            return refuse(reading, text, "this list cannot exempt a value; write it into never-block.txt");
        return value_take(reading, rest, LISTS_ANYWAY);
    }
    if (!reading->options->rows) return fields_take(reading, text);
    text = field_of(text);
    if (text.size > 0) value_take(reading, text, LISTS_EXACT);
}

static void line_take(struct reading *reading, struct bytes line) {
    const uint8_t *comment = line.size > 0 ? memchr(line.data, '#', line.size) : NULL;
    reading->line++;
    if (comment) {
        if (bytes_trimmed(bytes_of(line.data, (size_t)(comment - line.data))).size == 0)
            comment_take(reading, bytes_of(comment, line.size - (size_t)(comment - line.data)));
        line.size = (size_t)(comment - line.data);
    }
    line = bytes_trimmed(line);
    if (line.size > LINE_BYTES_MAX)
        refuse(reading, line, "the line is too long");
    else if (line.size > 0)
        entry_take(reading, line);
}

void textlist_write(struct lists_writer *writer, struct bytes text, const struct textlist_options *options,
                    struct textlist_result *result) {
    struct reading reading = {
        .writer = writer, .options = options, .result = result, .about = {.refuses = true, .own = options->own}};
    *result = (struct textlist_result){0};
    snprintf(reading.about.name, sizeof reading.about.name, "%s", options->list);
    if (options->date) snprintf(reading.about.date, sizeof reading.about.date, "%s", options->date);
    if (text.size >= 3 && memcmp(text.data, "\xef\xbb\xbf", 3) == 0) text = bytes_of(text.data + 3, text.size - 3);
    while (text.size > 0) {
        const uint8_t *end = memchr(text.data, '\n', text.size);
        size_t size = end ? (size_t)(end - text.data) : text.size;
        line_take(&reading, bytes_of(text.data, size));
        text = bytes_of(text.data + size, text.size - size);
        if (end) text = bytes_of(text.data + 1, text.size - 1);
    }
    arena_free(&reading.arena);
}
