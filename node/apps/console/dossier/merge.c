/* Merges a dossier's entries into parts. */
#include "node/apps/console/dossier/entries.h"

#include <stdlib.h>
#include <string.h>

#define ORDER(a, b) (((a) > (b)) - ((a) < (b)))

int entries_bytes_compare(const void *a, const void *b) {
    const struct bytes *x = a, *y = b;
    const size_t size = x->size < y->size ? x->size : y->size;
    const int order = size > 0 ? memcmp(x->data, y->data, size) : 0;
    return order != 0 ? order : ORDER(x->size, y->size);
}

static int part_compare(const struct dossier_entry *x, const struct dossier_entry *y) {
    if (x->section != y->section) return ORDER(x->section, y->section);
    if (x->from != y->from || x->to != y->to) return x->from != y->from ? ORDER(x->from, y->from) : ORDER(x->to, y->to);
    return entries_bytes_compare(&x->key, &y->key);
}

/* Sorts entries by the part of the dossier that they belong to. A part's first entry gives its title, so entries that are not
   revoked and have an id come first. The objects that the dossier is about keep the order in which they were gathered. */
static int entry_compare(const void *a, const void *b) {
    const struct dossier_entry *x = a, *y = b;
    const int order = part_compare(x, y);
    if (order != 0 || x->section == DOSSIER_HEAD) return order != 0 ? order : ORDER(x->part, y->part);
    if (x->revoked != y->revoked) return ORDER(x->revoked, y->revoked);
    return !x->id.size != !y->id.size ? ORDER(y->id.size, x->id.size) : ORDER(x->cursor, y->cursor);
}

/* Sorts the dossier's entries, and gives those that describe the same thing one part number. Also drops the objects that were
   gathered twice. */
static void parts_number(struct dossier *dossier) {
    struct dossier_entry *entries = dossier->entries;
    size_t kept = 1;
    for (size_t i = 0; i < dossier->count; i++) entries[i].part = i;
    qsort(entries, dossier->count, sizeof *entries, entry_compare);
    entries[0].part = 0;
    for (size_t i = 1; i < dossier->count && entries[i].section != DOSSIER_UNSHOWN; i++) {
        const bool same = part_compare(&entries[kept - 1], &entries[i]) == 0;
        if (same && entries[kept - 1].cursor == entries[i].cursor) continue;
        entries[i].part = entries[kept - 1].part + !same;
        entries[kept++] = entries[i];
    }
    dossier->count = kept;
}

struct end {
    struct bytes id;
    const struct dossier_entry *entry;
};

/* Finds the entry for the id at one end of a relationship. If several agencies have an object with that id, the one by the
   relationship's `author` is preferred. */
static const struct dossier_entry *end_find(const struct end *ends, size_t count, struct bytes id, struct bytes author) {
    const struct end *found = id.size > 0 ? bsearch(&id, ends, count, sizeof *ends, entries_bytes_compare) : NULL;
    while (found && found > ends && bytes_equal(found[-1].id, id)) found--;
    for (const struct end *end = found; end && end < ends + count && bytes_equal(end->id, id); end++)
        if (bytes_equal(end->entry->author, author)) return end->entry;
    return found ? found->entry : NULL;
}

struct bytes entries_sentence(struct dossier *dossier, struct bytes from, struct bytes verb, struct bytes to) {
    SCOPED struct buf text = {0};
    buf_put(&text, from);
    buf_put_u8(&text, ' ');
    buf_put(&text, verb);
    buf_put_u8(&text, ' ');
    buf_put(&text, to);
    const struct bytes kept = arena_copy(&dossier->arena, bytes_of_buf(&text));
    return kept;
}

bool entries_merge(struct dossier *dossier) {
    parts_number(dossier);
    struct end *ends = calloc(dossier->count, sizeof *ends);
    size_t count = 0;
    if (!ends) return false;
    for (; count < dossier->count && dossier->entries[count].section != DOSSIER_RELATIONSHIP; count++) {
        const struct dossier_entry *entry = &dossier->entries[count];
        ends[count] = (struct end){entry->end.size > 0 ? entry->end : entry->id, entry};
    }
    qsort(ends, count, sizeof *ends, entries_bytes_compare);
    dossier->title = dossier->entries[0].title;
    for (struct dossier_entry *entry = dossier->entries; entry < dossier->entries + dossier->count; entry++) {
        const struct dossier_entry *from = end_find(ends, count, entry->source, entry->author),
                                   *to = end_find(ends, count, entry->target, entry->author);
        if (entry == dossier->entries && from && to)
            dossier->title = entries_sentence(dossier, from->title, entry->title, to->title);
        if (entry->section != DOSSIER_RELATIONSHIP) continue;
        if (!from || !to || entry->revoked) {
            entry->section = DOSSIER_UNSHOWN;
            continue;
        }
        entry->from = from->part;
        entry->to = to->part;
        entry->key = entry->title;
    }
    free(ends);
    parts_number(dossier); /* relationships come last, so the other parts keep their numbers */
    return true;
}

size_t dossier_part_size(const struct dossier *dossier, size_t at) {
    size_t size = 1;
    while (at + size < dossier->count && dossier->entries[at + size].part == dossier->entries[at].part) size++;
    return size;
}

void dossier_free(struct dossier *dossier) {
    free(dossier->entries);
    arena_free(&dossier->arena);
    *dossier = (struct dossier){0};
}
