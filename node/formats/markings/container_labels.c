#include "node/formats/markings/container_labels.h"

#include "node/formats/markings/marking.h"

#include <stdlib.h>

struct holder {
    uint64_t key;
    size_t first, count; /* the range of this container's references in `refs` */
    enum tlp tlp;
    uint32_t label; /* index of this container's markings in `labels`, counted from 1; 0: it has none */
    bool own;
};

struct container_labels_marks {
    struct bytes marks, unsure, unsure_id;
};

struct inherited {
    uint64_t key; /* hash of the object's id */
    uint32_t label;
    uint8_t tlp;
};

void container_labels_free(struct container_labels *holders) {
    free(holders->list);
    free(holders->refs);
    hashtable_free(&holders->inherited);
    free(holders->labels);
    arena_free(&holders->texts);
    *holders = (struct container_labels){0};
}

uint64_t container_labels_key(struct bytes id) { return hashtable_hash(id) | 1; }

/* Grows an array to hold `more` elements after `count`. */
static void *grown(void *array, size_t size, size_t count, size_t more, size_t *capacity) {
    size_t larger = *capacity ? *capacity : 64;
    if (count + more <= *capacity) return array;
    while (larger < count + more) larger *= 2;
    void *moved = reallocarray(array, larger, size);
    if (moved) *capacity = larger;
    return moved;
}

/* --- labels --- */

/* Finds or adds these marks in the table of distinct markings, and sets *out to their index, counted from 1. *out is 0 if the marks
   are empty, or if the table has no room (`full` is set then). */
static enum err label_number(struct container_labels *holders, struct bytes marks, struct bytes unsure, struct bytes unsure_id,
                             uint32_t *out) {
    *out = 0;
    if (marks.size == 0) return OK;
    for (size_t i = 0; i < holders->label_count; i++)
        if (bytes_equal(holders->labels[i].marks, marks) && bytes_equal(holders->labels[i].unsure, unsure)) {
            *out = (uint32_t)i + 1;
            return OK;
        }
    if (holders->label_count == CONTAINER_LABELS_MAX) {
        holders->full = true;
        return OK;
    }
    struct container_labels_marks *labels =
        grown(holders->labels, sizeof *labels, holders->label_count, 1, &holders->label_capacity);
    if (!labels) return ERR_MEMORY;
    holders->labels = labels;
    struct container_labels_marks *one = &labels[holders->label_count];
    *one = (struct container_labels_marks){arena_copy(&holders->texts, marks), arena_copy(&holders->texts, unsure),
                                           arena_copy(&holders->texts, unsure_id)};
    if (one->marks.size != marks.size || one->unsure.size != unsure.size || one->unsure_id.size != unsure_id.size)
        return ERR_MEMORY;
    *out = (uint32_t)++holders->label_count;
    return OK;
}

/* Combines two labels so that the restrictions of both apply. */
static enum err labels_join(struct container_labels *holders, uint32_t a, uint32_t b, uint32_t *out) {
    struct marks into, more;
    SCOPED struct buf encoded = {0};
    *out = a ? a : b;
    if (a == b || a == 0 || b == 0) return OK;
    struct container_labels_marks one = holders->labels[a - 1], other = holders->labels[b - 1];
    if (marks_decode(&into, one.marks) != OK || marks_decode(&more, other.marks) != OK) return ERR_FORMAT;
    /* A marking that is not understood overrides all others: the object is sent to nobody. */
    if (into.unknown.size > 0 || more.unknown.size > 0) {
        *out = into.unknown.size > 0 ? a : b;
        return OK;
    }
    if (!marking_merge(&into, &more)) into = (struct marks){.unknown = bytes_of_text(MARKING_CONTRADICTION)};
    enum err err = marks_write(&encoded, &into);
    if (err == OK) err = label_number(holders, bytes_of_buf(&encoded), bytes_of(NULL, 0), bytes_of(NULL, 0), out);
    if (err != ERR_TOO_BIG && err != ERR_RANGE) return err;
    holders->full = true;
    return OK;
}

/* --- containers --- */

enum err container_labels_add(struct container_labels *holders, struct bytes id, const uint64_t *refs, size_t ref_count,
                              const struct container_label *label, bool own) {
    struct holder one = {
        .key = container_labels_key(id), .first = holders->ref_count, .count = ref_count, .tlp = label->tlp, .own = own};
    if (holders->ref_count + ref_count > CONTAINER_LABELS_REFS_MAX) holders->full = true;
    if (holders->full) return OK;
    enum err err = label_number(holders, label->marks, label->unsure, label->unsure_id, &one.label);
    if (err != OK) return err;
    struct holder *list = grown(holders->list, sizeof *list, holders->count, 1, &holders->capacity);
    if (!list) return ERR_MEMORY;
    holders->list = list;
    uint64_t *all = grown(holders->refs, sizeof *all, holders->ref_count, ref_count, &holders->ref_capacity);
    if (!all) return ERR_MEMORY;
    holders->refs = all;
    for (size_t i = 0; i < ref_count; i++) all[holders->ref_count++] = refs[i];
    holders->list[holders->count++] = one;
    return OK;
}

/* Passes one container's label on to all objects that it refers to. */
static enum err hand_on(struct container_labels *holders, const struct holder *holder, bool *changed) {
    enum tlp tlp = holder->tlp;
    uint32_t label = holder->label, joined;
    const struct inherited *above = holder->own ? NULL : hashtable_find(&holders->inherited, holder->key);
    enum err err = OK;
    if (above) {
        tlp = tlp_stricter(tlp, (enum tlp)above->tlp);
        err = labels_join(holders, label, above->label, &label);
    }
    if (tlp == TLP_NONE && label == 0) return err;
    for (size_t i = 0; i < holder->count && err == OK; i++) {
        const size_t before = holders->inherited.count;
        struct inherited *row = hashtable_put(&holders->inherited, sizeof *row, holders->refs[holder->first + i]);
        if (!row) return ERR_MEMORY;
        *changed |= holders->inherited.count > before;
        err = labels_join(holders, row->label, label, &joined);
        if (joined == row->label && row->tlp >= tlp) continue;
        row->label = joined;
        if (tlp > row->tlp) row->tlp = (uint8_t)tlp;
        *changed = true;
    }
    return err;
}

enum err container_labels_settle(struct container_labels *holders) {
    bool changed = holders->count > 0;
    enum err err = OK;
    if (holders->full || holders->count == 0) return OK;
    hashtable_clear(&holders->inherited);
    for (unsigned round = 0; changed && err == OK; round++) {
        changed = false;
        if (round == CONTAINER_LABELS_DEPTH_MAX) holders->full = true;
        for (size_t i = 0; i < holders->count && err == OK && !holders->full; i++)
            err = hand_on(holders, &holders->list[i], &changed);
    }
    return err;
}

bool container_labels_find(const struct container_labels *holders, struct bytes id, struct container_label *out) {
    *out = (struct container_label){0};
    if (holders->inherited.count == 0) return false;
    const struct inherited *row = hashtable_find(&holders->inherited, container_labels_key(id));
    if (!row) return false;
    out->tlp = (enum tlp)row->tlp;
    if (row->label > 0) {
        const struct container_labels_marks *marks = &holders->labels[row->label - 1];
        out->marks = marks->marks;
        out->unsure = marks->unsure;
        out->unsure_id = marks->unsure_id;
    }
    return true;
}
