/* heldlabels: an in-memory filter for the labels under which a value may be stored here. Publishing then reads the index only where
   a match is possible. Each label has a bitmap, addressed by the values' hashes. The filter may report a label too many, but never
   misses one. Most stored objects are TLP:GREEN, so that bitmap is small enough for the CPU cache and does not slow publishing. */
#ifndef NODE_HELDLABELS_H
#define NODE_HELDLABELS_H

#include "gossip/records/item.h"
#include "node/engine/runtime/state.h"

#define HELDLABELS_PLACES_GREEN (1u << 23) /* 1 MB: one false positive in nine with a million values */
#define HELDLABELS_PLACES       (1u << 26) /* 8 MB for each other label, allocated on first use */

#define HELDLABELS_AHEAD 16 /* a power of two */

struct heldlabels {
    uint64_t *places[TLP_RED + 1]; /* null: nothing with that label is held */
    unsigned labels;               /* of all stored items: bits of enum tlp */
    unsigned blind;                /* labels whose bitmap could not be allocated: any value may have them */
    uint64_t before;               /* items below this cursor were stored before the node started: they are added in turns */
    uint64_t key;                  /* random */
    struct heldlabels_place {
        uint64_t *word, bit;
    } ahead[HELDLABELS_AHEAD]; /* bits not written yet: their memory is being prefetched */
    unsigned ahead_next;
};
MODULE_STATE(heldlabels);

void heldlabels_free(struct heldlabels *held);
void heldlabels_note(struct heldlabels *held, const struct item *item);
/* Returns the labels that the value may have: bits of enum tlp, TLP:GREEN and above. */
unsigned heldlabels_lookup(struct heldlabels *held, struct observable observable);

#endif
