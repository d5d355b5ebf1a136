/* container_labels: objects that contain others through `object_refs` (reports, groupings, notes, opinions, observed-data), and the
   labels that the contained objects inherit. An object inherits the strictest label of all its holders, also through a holder that
   has no label itself. Pure. */
#ifndef NODE_CONTAINER_LABELS_H
#define NODE_CONTAINER_LABELS_H

#include "gossip/records/marks.h"
#include "node/formats/text/arena.h"

#define CONTAINER_LABELS_REFS_MAX  (1024 * 1024) /* references in one input */
#define CONTAINER_LABELS_MAX       4096          /* distinct sets of marks, not counting their TLP labels */
#define CONTAINER_LABELS_DEPTH_MAX 64            /* nesting depth of holders that have no label of their own */

/* The markings of a holder. Views are borrowed. */
struct container_label {
    enum tlp tlp;
    struct bytes marks;     /* encoded; empty: none */
    struct bytes unsure;    /* the marking that is not understood: its display name, */
    struct bytes unsure_id; /* and its definition's id */
};

struct holder;
struct held;
struct container_labels_marks;

/* Zero-initialise it; release it with container_labels_free. */
struct container_labels {
    struct holder *list;
    uint64_t *refs;    /* the referenced ids, as container_labels_key values */
    struct held *held; /* hash table with 2^n slots, built by container_labels_settle */
    struct container_labels_marks *labels;
    size_t count, capacity, ref_count, ref_capacity, held_size, label_count, label_capacity;
    struct arena texts;
    bool full; /* a limit was exceeded: inherited labels are unknown */
};

void container_labels_free(struct container_labels *holders);

/* The hash that represents an id in this module. */
uint64_t container_labels_key(struct bytes id);

/* Adds a holder and the keys of its references. `own`: it has its own label; otherwise it passes on that of its holders.
   ERR_MEMORY. */
enum err container_labels_add(struct container_labels *holders, struct bytes id, const uint64_t *refs, size_t ref_count,
                              const struct container_label *label, bool own) MUST_USE;

/* Call after all holders were added: computes the inherited labels. ERR_MEMORY. */
enum err container_labels_settle(struct container_labels *holders) MUST_USE;

/* After container_labels_settle: finds the label that an unlabelled object inherits. False: it inherits none. */
bool container_labels_find(const struct container_labels *holders, struct bytes id, struct container_label *out);

#endif
