/* heldlabels: an in-memory filter for the labels under which a value may be stored here. Publishing then reads the index only where
   a match is possible. Each label has a bitmap, addressed by the values' hashes. The filter may report a label too many, but never
   misses one. Most stored objects are TLP:GREEN, so that bitmap is small enough for the CPU cache and does not slow publishing. */
#ifndef NODE_HELDLABELS_H
#define NODE_HELDLABELS_H

#include "gossip/records/item.h"
#include "node/engine/runtime/state.h"

/* bits in the TLP:GREEN bitmap (1 MB): one false positive in nine with a million values */
#define HELDLABELS_PLACES_GREEN (1u << 23)
#define HELDLABELS_PLACES       (1u << 26) /* bits in the bitmap of each label but TLP:GREEN (8 MB, allocated on first use) */

#define HELDLABELS_AHEAD 16 /* length of the prefetch queue; must be a power of two */

struct heldlabels {
    uint64_t *places[TLP_RED + 1]; /* one bitmap of value hashes per label; null: nothing with that label is stored */
    unsigned labels;               /* the labels that occur on stored items, as bits of enum tlp */
    unsigned blind;                /* labels whose bitmap could not be allocated: any value may have them */
    uint64_t before;               /* items below this store position predate the node's start, and are added in the background */
    uint64_t key;                  /* random seed of the hash that maps a value to its bit */
    struct heldlabels_place {
        uint64_t *word, bit;
    } ahead[HELDLABELS_AHEAD]; /* bits not written yet: their memory is being prefetched */
    unsigned ahead_next;
};
MODULE_STATE(heldlabels);

void heldlabels_free(struct heldlabels *held);
void heldlabels_note(struct heldlabels *held, const struct item *item);
/* Returns the labels under which the value may be stored, as bits of enum tlp; only TLP:GREEN and above. */
unsigned heldlabels_lookup(struct heldlabels *held, struct observable observable);

#endif
