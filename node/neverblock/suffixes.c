#define _GNU_SOURCE /* makes the C library declare memmem */
#include "node/neverblock/suffixes.h"

#include "node/formats/values/observable.h"

#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#define DATE_MARK  "// VERSION: "
#define HEAD_BYTES 4096

static psl_ctx_t *opened; /* the installed public suffix list; kept for the life of the process */

const char *suffixes_path(void) { return access(PUBLIC_SUFFIXES, F_OK) == 0 ? PUBLIC_SUFFIXES : NULL; }

const psl_ctx_t *suffixes(void) { return opened ? opened : psl_builtin(); }

void suffixes_open(void) {
    if (!opened) opened = psl_latest(suffixes_path());
}

/* --- the file --- */

/* Returns the suffix that a line of the public suffix list declares. Its rules have the forms "name", "*.name" and "!name". Empty
   if the line declares no suffix. */
static struct bytes rule_of(struct bytes line) {
    size_t size = 0;
    while (size < line.size && line.data[size] > ' ') size++;
    line.size = size;
    if (size >= 2 && memcmp(line.data, "//", 2) == 0) return bytes_of(NULL, 0);
    if (size > 0 && line.data[0] == '!') return bytes_of(NULL, 0); /* an exception rule is not a suffix */
    return line;
}

struct rules {
    struct lists_writer *writer;
    struct arena arena;
    /* the public suffixes, parsed as a never-block list, to check whether a parent domain is itself a suffix */
    struct lists *suffixes;
    size_t count;
};

typedef void rule_function(struct rules *rules, struct observable name, bool wild);

static void rules_each(struct rules *rules, struct bytes text, rule_function *each) {
    while (text.size > 0) {
        const uint8_t *end = memchr(text.data, '\n', text.size);
        size_t size = end ? (size_t)(end - text.data) : text.size;
        struct bytes rule = rule_of(bytes_of(text.data, size));
        struct observable name;
        const char *reason;
        bool wild = rule.size > 2 && rule.data[0] == '*' && rule.data[1] == '.';
        if (wild) rule = bytes_of(rule.data + 2, rule.size - 2);
        arena_reset(&rules->arena);
        if (rule.size > 0 && observable_normalise(&name, OBSERVABLE_DOMAIN, rule, &rules->arena, &reason) == OK)
            each(rules, name, wild);
        text = end ? bytes_of(end + 1, text.size - size - 1) : bytes_of(NULL, 0);
    }
}

static void suffix_put(struct rules *rules, struct observable name, bool wild) {
    if (!wild) lists_write_entry(rules->writer, LISTS_SUFFIX, name);
    rules->count++;
}

static bool is_suffix(const struct rules *rules, struct observable name) {
    return lists_explain(rules->suffixes, name).word == LISTS_STOPPED;
}

/* Adds a public suffix's parent domains to the never-block list, except those without a dot. For a rule "*.name" it also adds the
   name, which is not a suffix unless another rule says so. */
static void above_put(struct rules *rules, struct observable name, bool wild) {
    if (wild && memchr(name.value.data, '.', name.value.size) && !is_suffix(rules, name))
        lists_write_entry(rules->writer, LISTS_EXACT, name);
    for (const uint8_t *dot; (dot = memchr(name.value.data, '.', name.value.size));) {
        name.value = bytes_of(dot + 1, (size_t)(name.value.data + name.value.size - dot - 1));
        if (!memchr(name.value.data, '.', name.value.size)) return;
        if (!is_suffix(rules, name)) lists_write_entry(rules->writer, LISTS_EXACT, name);
    }
}

/* Finds the list's date in its line "// VERSION: 2025-03-28_19-52-00_UTC". */
static void date_find(struct lists_about *about, struct bytes text, const char *date) {
    const char *mark = memmem(text.data, text.size < HEAD_BYTES ? text.size : HEAD_BYTES, DATE_MARK, strlen(DATE_MARK));
    if (date) snprintf(about->date, sizeof about->date, "%s", date);
    if (mark) snprintf(about->date, sizeof about->date, "%.10s", mark + strlen(DATE_MARK));
}

enum err suffixes_write(struct lists_writer *writer, struct bytes text, const char *date) {
    struct lists_about about = {.name = "public-suffixes", .refuses = true};
    struct lists_writer alone = {0};
    struct rules rules = {.writer = &alone};
    date_find(&about, text, date);
    lists_write_list(&alone, &about);
    rules_each(&rules, text, suffix_put);
    enum err err = lists_write_end(&alone);
    if (err == OK && rules.count < 100) err = ERR_FORMAT;
    if (err == OK) err = lists_read(&rules.suffixes, bytes_of_buf(&alone.out));
    if (err == OK) {
        rules.writer = writer;
        lists_write_list(writer, &about);
        rules_each(&rules, text, suffix_put);
        snprintf(about.name, sizeof about.name, "above-public-suffixes");
        lists_write_list(writer, &about);
        rules_each(&rules, text, above_put);
    }
    lists_free(rules.suffixes);
    buf_free(&alone.out);
    arena_free(&rules.arena);
    return err;
}
