/* heldlabels: under which labels a value may be held here, in memory: so that who publishes looks into the index only where there may be something. A
   bit a place for each label, places by the values' hashes: it may name a label too many, never one too few. Most of what a node holds is
   TLP:GREEN: its places fit into a processor's cache, so that publishing does not wait for them. */
#ifndef NODE_HELDLABELS_H
#define NODE_HELDLABELS_H

#include "gossip/item.h"
#include "node/engine/runtime/state.h"

#define HELDLABELS_PLACES_GREEN (1u << 23) /* 1 MB: of a million values one in nine more is looked up */
#define HELDLABELS_PLACES       (1u << 26) /* 8 MB for each other label, once something has it */

#define HELDLABELS_AHEAD 16 /* a power of two */

struct heldlabels {
    uint64_t *places[TLP_RED + 1]; /* null: nothing with that label is held */
    unsigned labels;               /* of all that is held: bits of enum tlp */
    unsigned blind;                /* labels without memory: any value may have them */
    uint64_t before;               /* items below this cursor were stored before the node started: they are noted in turns */
    uint64_t key;                  /* random */
    struct heldlabels_place {
        uint64_t *word, bit;
    } ahead[HELDLABELS_AHEAD]; /* noted, and not written yet: their memory is on its way to the processor */
    unsigned ahead_next;
};
MODULE_STATE(heldlabels);

void heldlabels_free(struct heldlabels *held);
void heldlabels_note(struct heldlabels *held, const struct item *item);
/* Bits of enum tlp, TLP:GREEN and above. */
unsigned heldlabels_lookup(struct heldlabels *held, struct observable observable);

#endif
