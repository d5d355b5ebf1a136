/* value_labels: an in-memory filter, like a Bloom filter, that tells under which labels a value may be stored at this node.
   Publishing then reads the index only where a match is possible. Each label has a bitmap, addressed by the values' hashes. The
   filter may report a label wrongly, but never misses one. Most stored objects are TLP:GREEN, so that bitmap is kept small enough
   for the CPU cache, and does not slow publishing. */
#ifndef NODE_VALUE_LABELS_H
#define NODE_VALUE_LABELS_H

#include "gossip/records/item.h"
#include "node/engine/base/runtime/state.h"

/* bits in the TLP:GREEN bitmap (1 MB): one false positive in nine with a million values */
#define VALUE_LABELS_PLACES_GREEN (1u << 23)
#define VALUE_LABELS_PLACES       (1u << 26) /* bits in the bitmap of each label but TLP:GREEN (8 MB, allocated on first use) */

/* how many bits can wait to be set in the filter's bitmaps while their memory is prefetched into the CPU cache; must be a power of
   two */
#define VALUE_LABELS_AHEAD 16

struct value_labels {
    /* for each label, a bitmap in which the hash of every value stored under that label sets a bit; null: nothing with that label
       is stored */
    uint64_t *places[TLP_RED + 1];
    unsigned labels;          /* the labels that occur on stored items, as bits of enum tlp */
    unsigned valued, foreign; /* those that may occur on items with values, and on such items of other agencies */
    /* labels (bits of enum tlp) for which the filter of stored values could not allocate a bitmap; for these, the filter reports
       every value as possibly stored */
    unsigned blind;
    /* items below this store position were stored before the node started; a background scan adds their values to the filter that
       tells under which labels a value is stored */
    uint64_t before;
    uint64_t key; /* secret seed of the hash that maps a value to its bit; the same in every run */
    struct value_labels_place {
        uint64_t *word, bit;
        /* queue of bits that are yet to be set in the bitmaps; each waits here while its memory is prefetched into the CPU cache */
    } ahead[VALUE_LABELS_AHEAD];
    unsigned ahead_next;
};
MODULE_STATE(value_labels);

void value_labels_free(struct value_labels *held);
void value_labels_note(struct value_labels *held, const struct item *item, bool foreign);
/* The two halves of value_labels_note, for who keeps hashes: only the bits below VALUE_LABELS_PLACES count, and only values of
   TLP:GREEN and above are set. */
uint32_t value_labels_hash(const struct value_labels *held, struct observable observable);
void value_labels_set(struct value_labels *held, enum tlp tlp, uint32_t hash);
/* A partner's URL under TLP:AMBER or stricter also has two hashes for its host. False: this value has none. */
#define VALUE_LABELS_HOST_HASHES 2
bool value_labels_host_hashes(const struct value_labels *held, enum tlp tlp, struct observable value,
                              uint32_t out[static VALUE_LABELS_HOST_HASHES]);
/* The labels under which a partner's URL at this name or address may be stored. Seldom wrong, for finding such a URL costs much. */
unsigned value_labels_of_host(struct value_labels *held, struct observable host);
/* Returns the labels under which the value may be stored, as bits of enum tlp; only TLP:GREEN and above. */
unsigned value_labels_lookup(struct value_labels *held, struct observable observable);

#endif
