/* families: the column families of a store's database. keys.h says what each holds. */
#ifndef NODE_FAMILIES_H
#define NODE_FAMILIES_H

#include "crypto/bytes.h"

enum rocks_family {
    ROCKS_DEFAULT, /* what is derived from pages (store_summary.c), and one empty record, of the rounds of erasure */
    ROCKS_META,
    ROCKS_ENTRIES,
    ROCKS_PAYLOADS,
    ROCKS_PLACES, /* sizes of payloads, so that a walk reads no payload, and the keys they are locked with */
    ROCKS_PAGES,
    ROCKS_INDEX,
    ROCKS_BLOCKS, /* where a block's pages stand */
    ROCKS_DUE,    /* due records, ordered by time */
    ROCKS_FAMILY_COUNT
};

const char *rocks_family_name(enum rocks_family family);
enum rocks_family rocks_family_named(struct bytes name); /* ROCKS_FAMILY_COUNT: none */

#endif
