/* container_labels: objects that contain others through `object_refs` (reports, groupings, notes, opinions, observed-data), and the
   labels that the contained objects inherit. An object inherits the strictest label of all its containers ("holders" in the code),
   also through one that has no label itself. Pure. */
#ifndef NODE_CONTAINER_LABELS_H
#define NODE_CONTAINER_LABELS_H

#include "gossip/records/marks.h"
#include "node/base/hashtable.h"
#include "node/formats/text/arena.h"

#define CONTAINER_LABELS_REFS_MAX (1024 * 1024) /* the most object_refs in one input */
/* the most distinct sets of markings in one input, not counting their TLP labels */
#define CONTAINER_LABELS_MAX       4096
#define CONTAINER_LABELS_DEPTH_MAX 64 /* the deepest nesting of containers that have no label of their own */

/* The markings of a container, such as a report. It does not own the bytes that it points to. */
struct container_label {
    enum tlp tlp;
    struct bytes marks;     /* the encoded markings other than TLP; empty: none */
    struct bytes unsure;    /* display name of a marking that is not understood */
    struct bytes unsure_id; /* marking-definition id of the marking that is not understood */
};

struct holder;
struct container_labels_marks;

/* The containers of one input and their labels. Zero-initialise it; release it with container_labels_free. */
struct container_labels {
    struct holder *list;
    /* the ids of the objects that the input's containers, such as reports, refer to; each id is hashed by container_labels_key */
    uint64_t *refs;
    struct hashtable inherited; /* the contained objects' labels; built by container_labels_settle */
    struct container_labels_marks *labels;
    size_t count, capacity, ref_count, ref_capacity, label_count, label_capacity;
    struct arena texts;
    /* the input's containers, such as reports, exceeded a limit of this table, so the labels that objects inherit from them are
       unknown */
    bool full;
};

void container_labels_free(struct container_labels *holders);

/* Returns the hash under which this module stores and looks up a STIX id. */
uint64_t container_labels_key(struct bytes id);

/* Adds a container, such as a report, with the hashes of the ids that it refers to. `own`: the container has a label of its own;
   otherwise it passes on the label that it inherits. Can return ERR_MEMORY. */
enum err container_labels_add(struct container_labels *holders, struct bytes id, const uint64_t *refs, size_t ref_count,
                              const struct container_label *label, bool own);

/* Computes the inherited labels. Call it after all containers were added. ERR_MEMORY. */
enum err container_labels_settle(struct container_labels *holders);

/* After container_labels_settle: finds the label that an unlabelled object inherits. False: it inherits none. */
bool container_labels_find(const struct container_labels *holders, struct bytes id, struct container_label *out);

#endif
