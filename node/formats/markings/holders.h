/* holders: objects that refer to others by `object_refs` (reports, groupings, notes, opinions, observed-data), and the label that
   follows from that for what they hold: the strictest of all its holders, also through a holder that has none of its own. Pure. */
#ifndef NODE_HOLDERS_H
#define NODE_HOLDERS_H

#include "gossip/records/marks.h"
#include "node/formats/text/arena.h"

#define HOLDERS_REFS_MAX   (1024 * 1024) /* of one input */
#define HOLDERS_LABELS_MAX 4096          /* different ones of them, their TLP labels aside */
#define HOLDERS_DEPTH_MAX  64            /* holders inside holders that have no label of their own */

/* The markings of a holder. Views are borrowed. */
struct holders_label {
    enum tlp tlp;
    struct bytes marks;     /* encoded; empty: none */
    struct bytes unsure;    /* the marking that is not understood: its display name, */
    struct bytes unsure_id; /* and its definition's id */
};

struct holder;
struct held;
struct holders_marks;

/* Zero-initialise it; release it with holders_free. */
struct holders {
    struct holder *list;
    uint64_t *refs;    /* by holders_key */
    struct held *held; /* a table with 2^n places, once it is settled */
    struct holders_marks *labels;
    size_t count, capacity, ref_count, ref_capacity, held_size, label_count, label_capacity;
    struct arena texts;
    bool full; /* beyond its limits: nobody can say which label holds */
};

void holders_free(struct holders *holders);

/* Stands for an id here. */
uint64_t holders_key(struct bytes id);

/* A holder, and the keys of what it refers to. `own`: it has a label of its own; else that of its holders goes through.
   ERR_MEMORY. */
enum err holders_add(struct holders *holders, struct bytes id, const uint64_t *refs, size_t ref_count,
                     const struct holders_label *label, bool own) MUST_USE;

/* All holders were added. ERR_MEMORY. */
enum err holders_settle(struct holders *holders) MUST_USE;

/* After holders_settle: the label for an object without one. False: no holder has one for it. */
bool holders_find(const struct holders *holders, struct bytes id, struct holders_label *out);

#endif
