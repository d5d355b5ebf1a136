/* holders: objects that contain others through `object_refs` (reports, groupings, notes, opinions, observed-data), and the labels
   that the contained objects inherit. An object inherits the strictest label of all its holders, also through a holder that has no
   label itself. Pure. */
#ifndef NODE_HOLDERS_H
#define NODE_HOLDERS_H

#include "gossip/records/marks.h"
#include "node/formats/text/arena.h"

#define HOLDERS_REFS_MAX   (1024 * 1024) /* references in one input */
#define HOLDERS_LABELS_MAX 4096          /* distinct sets of marks, not counting their TLP labels */
#define HOLDERS_DEPTH_MAX  64            /* nesting depth of holders that have no label of their own */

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
    uint64_t *refs;    /* the referenced ids, as holders_key values */
    struct held *held; /* hash table with 2^n slots, built by holders_settle */
    struct holders_marks *labels;
    size_t count, capacity, ref_count, ref_capacity, held_size, label_count, label_capacity;
    struct arena texts;
    bool full; /* a limit was exceeded: inherited labels are unknown */
};

void holders_free(struct holders *holders);

/* The hash that represents an id in this module. */
uint64_t holders_key(struct bytes id);

/* Adds a holder and the keys of its references. `own`: it has its own label; otherwise it passes on that of its holders.
   ERR_MEMORY. */
enum err holders_add(struct holders *holders, struct bytes id, const uint64_t *refs, size_t ref_count,
                     const struct holders_label *label, bool own) MUST_USE;

/* Call after all holders were added: computes the inherited labels. ERR_MEMORY. */
enum err holders_settle(struct holders *holders) MUST_USE;

/* After holders_settle: finds the label that an unlabelled object inherits. False: it inherits none. */
bool holders_find(const struct holders *holders, struct bytes id, struct holders_label *out);

#endif
