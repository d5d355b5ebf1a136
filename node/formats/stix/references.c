#define _GNU_SOURCE /* memmem */
#include "node/formats/stix/references.h"

#include "gossip/codec/schema_table.h"
#include "node/formats/json/jsonwalk.h"
#include "node/formats/values/stixid.h"

#include <stdlib.h>
#include <string.h>

struct references {
    struct jsonwalk *walk;
    references_visit *visit;
    void *context;
    size_t depth, list_depth; /* list_depth: of the list whose strings are ids; 0: none is open */
    bool next, creator;       /* next: the key before announces one id, or a list of them */
};

static bool ends(struct bytes text, const char *tail) {
    size_t size = strlen(tail);
    return text.size >= size && memcmp(text.data + text.size - size, tail, size) == 0;
}

/* --- the quick look --- */

/* A letter, digit or underscore that is written as an escape: a key could hide behind it. */
static bool escaped_letter(struct bytes text) {
    static const char escape[] = "\\u00";
    while (text.size > sizeof escape) {
        const uint8_t *at = memmem(text.data, text.size - 1, escape, sizeof escape - 1);
        if (!at) return false;
        at += sizeof escape - 1;
        if (*at >= '4' && *at <= '7') return true;
        text = bytes_of(at, (size_t)(text.data + text.size - at));
    }
    return false;
}

bool references_likely(struct bytes text) {
    const uint8_t *end = text.data + text.size;
    for (const uint8_t *at = text.data; at && at < end && (at = memchr(at, '_', (size_t)(end - at))); at++) {
        if (end - at < 5 || memcmp(at, "_ref", 4) != 0) continue;
        if (at[4] != '"' && !(at[4] == 's' && end - at > 5 && at[5] == '"')) continue;
        struct bytes before = bytes_of(text.data, (size_t)(at - text.data));
        if (!ends(before, "marking") && !ends(before, "_by")) return true;
    }
    return escaped_letter(text);
}

/* --- the walk --- */

static void on_open(void *context, bool object) {
    struct references *references = context;
    references->depth++;
    if (references->next && !object && references->list_depth == 0) references->list_depth = references->depth;
    references->next = false;
}

static void on_close(void *context, bool object) {
    struct references *references = context;
    (void)object;
    if (references->list_depth == references->depth) references->list_depth = 0;
    references->depth--;
    references->next = false;
}

static void on_key(void *context, struct bytes key) {
    struct references *references = context;
    references->next = (ends(key, "_ref") || ends(key, "_refs")) && !ends(key, "marking_ref") && !ends(key, "marking_refs");
    if (references->next) references->creator = ends(key, "_by_ref");
}

static void on_string(void *context, struct bytes value) {
    struct references *references = context;
    bool listed = references->list_depth != 0 && references->list_depth == references->depth;
    if ((references->next || listed) && stixid_type(value).size > 0)
        references->visit(references->context, value, references->creator);
    references->next = false;
}

static void on_scalar(void *context, enum jsonwalk_scalar scalar, struct bytes number) {
    struct references *references = context;
    (void)scalar;
    (void)number;
    references->next = false;
}

static const struct jsonwalk_events events = {
    .open = on_open, .close = on_close, .key = on_key, .string = on_string, .scalar = on_scalar};

struct references *references_new(void) {
    struct references *references = calloc(1, sizeof *references);
    if (!references) return NULL;
    references->walk = jsonwalk_new(&events);
    if (references->walk) return references;
    free(references);
    return NULL;
}

void references_free(struct references *references) {
    if (!references) return;
    jsonwalk_free(references->walk);
    free(references);
}

enum err references_each(struct references *references, struct bytes text, references_visit *visit, void *context) {
    struct jsonwalk_fault fault;
    references->visit = visit;
    references->context = context;
    references->depth = references->list_depth = 0;
    references->next = references->creator = false;
    return jsonwalk_run(references->walk, text, references, &fault);
}

SCHEMA(reference, STR(id), BOOL(inside));
