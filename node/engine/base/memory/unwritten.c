#include "node/engine/base/memory/unwritten.h"

#include "crypto/hash.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

struct unwritten_row {
    struct unwritten_row *sides[2]; /* the lower keys, and the higher */
    uint64_t rank;                  /* no row below has a higher one */
    uint64_t write;                 /* the call of unwritten_write that takes, or took, its last change */
    bool deleted;
    struct buf value;
    char key[STORE_META_KEY_BYTES_MAX + 1];
};

/* The first row whose key is not lower than `key`; with `beyond`, the first whose key is higher. */
static struct unwritten_row *row_from(const struct unwritten *unwritten, const char *key, bool beyond) {
    struct unwritten_row *found = NULL;
    for (struct unwritten_row *row = unwritten->root; row;) {
        const bool lower = strcmp(row->key, key) < (beyond ? 1 : 0);
        if (!lower) found = row;
        row = row->sides[lower];
    }
    return found;
}

static struct unwritten_row *row_find(const struct unwritten *unwritten, const char *key) {
    struct unwritten_row *row = row_from(unwritten, key, false);
    return row && strcmp(row->key, key) == 0 ? row : NULL;
}

static void row_insert(struct unwritten_row **at, struct unwritten_row *row) {
    while (*at && (*at)->rank >= row->rank) at = &(*at)->sides[strcmp((*at)->key, row->key) < 0];
    struct unwritten_row *rest = *at, **ends[2] = {&row->sides[0], &row->sides[1]};
    *at = row;
    while (rest) { /* splits the rows below at the new key */
        const bool higher = strcmp(rest->key, row->key) > 0;
        *ends[higher] = rest;
        ends[higher] = &rest->sides[!higher];
        rest = rest->sides[!higher];
    }
    *ends[0] = *ends[1] = NULL;
}

/* Frees the rows, apart from those of later writes. */
static void rows_drop(struct unwritten *unwritten, uint64_t write) {
    struct unwritten_row *row = unwritten->root;
    unwritten->root = NULL;
    while (row) {
        struct unwritten_row *next = row->sides[0];
        if (next) { /* turns the tree until its lowest row is on top */
            row->sides[0] = next->sides[1];
            next->sides[1] = row;
        } else if (row->write > write) {
            next = row->sides[1];
            row_insert(&unwritten->root, row);
        } else {
            next = row->sides[1];
            buf_free(&row->value);
            free(row);
        }
        row = next;
    }
}

static void row_write(const struct unwritten_row *row, struct store_batch *batch) {
    if (row->deleted)
        store_batch_meta_delete(batch, row->key);
    else
        store_batch_meta(batch, row->key, bytes_of_buf(&row->value));
}

void unwritten_free(struct unwritten *unwritten) { rows_drop(unwritten, UINT64_MAX); }

bool unwritten_set(struct unwritten *unwritten, struct store_batch *batch, const char *key, const struct bytes *value) {
    struct unwritten_row *row = row_find(unwritten, key);
    struct buf copy = {0};
    if (value) buf_put(&copy, *value);
    if (!row && !copy.failed && (row = calloc(1, sizeof *row))) {
        uint8_t hash[HASH_BYTES];
        hash_of(hash, "comity-unwritten", bytes_of_text(key), bytes_of(NULL, 0));
        row->rank = get_be64(hash);
        (void)snprintf(row->key, sizeof row->key, "%s", key);
        row_insert(&unwritten->root, row);
    }
    if (!row || copy.failed) {
        buf_free(&copy);
        return false;
    }
    buf_free(&row->value);
    row->value = copy;
    row->deleted = !value;
    row->write = unwritten->writes + 1;
    unwritten->changed = true;
    if (batch) row_write(row, batch);
    return true;
}

enum err unwritten_get(const struct unwritten *unwritten, struct store *store, const char *key, struct buf *out) {
    const struct unwritten_row *row = row_find(unwritten, key);
    if (!row) return store_meta(store, key, out);
    if (row->deleted) return ERR_NOT_FOUND;
    buf_put(out, bytes_of_buf(&row->value));
    return buf_result(out);
}

struct walk {
    const struct unwritten *unwritten;
    const char *prefix;
    char at[STORE_META_KEY_BYTES_MAX + 1];
    bool begun, going; /* begun: `at` has been visited */
    struct buf value;  /* a copy, since the visitor may change the row */
    store_visit_meta *visit;
    void *context;
};

/* Visits the rows up to and with the key `last`; null: all. */
static void rows_visit(struct walk *walk, const char *last) {
    const struct unwritten_row *row;
    while (walk->going && (row = row_from(walk->unwritten, walk->at, walk->begun))) {
        if (strncmp(row->key, walk->prefix, strlen(walk->prefix)) != 0 || (last && strcmp(row->key, last) > 0)) return;
        memcpy(walk->at, row->key, sizeof walk->at);
        walk->begun = true;
        if (row->deleted) continue;
        buf_clear(&walk->value);
        buf_put(&walk->value, bytes_of_buf(&row->value));
        walk->going = !walk->value.failed && walk->visit(walk->context, row->key, bytes_of_buf(&walk->value));
    }
}

static bool stored_visit(void *context, const char *key, struct bytes value) {
    struct walk *walk = context;
    rows_visit(walk, key);
    if (!walk->going || (walk->begun && strcmp(walk->at, key) == 0)) return walk->going;
    (void)snprintf(walk->at, sizeof walk->at, "%s", key);
    walk->begun = true;
    walk->going = walk->visit(walk->context, key, value);
    return walk->going;
}

enum err unwritten_from(const struct unwritten *unwritten, struct store *store, const char *prefix, const char *from,
                        store_visit_meta *visit, void *context) {
    struct walk walk = {.unwritten = unwritten, .prefix = prefix, .going = true, .visit = visit, .context = context};
    if (strcmp(from, prefix) < 0) from = prefix;
    (void)snprintf(walk.at, sizeof walk.at, "%s", from);
    enum err err = store_meta_from(store, prefix, from, stored_visit, &walk);
    if (err == OK) rows_visit(&walk, NULL);
    if (err == OK) err = buf_result(&walk.value);
    buf_free(&walk.value);
    return err;
}

void unwritten_write(struct unwritten *unwritten, struct store_batch *batch) {
    for (struct unwritten_row *row = row_from(unwritten, "", false); row; row = row_from(unwritten, row->key, true))
        if (row->write > unwritten->writes) row_write(row, batch);
    unwritten->changed = false;
    unwritten->writes++;
}

void unwritten_stored(struct unwritten *unwritten, uint64_t write) { rows_drop(unwritten, write); }
