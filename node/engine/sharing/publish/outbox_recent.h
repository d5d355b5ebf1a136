/* outbox_recent: which objects wait in the outbox. The store's index does not have them yet, so the checks of a later publication
   would miss them. Holds keyed hashes. Pure. */
#ifndef NODE_OUTBOX_RECENT_H
#define NODE_OUTBOX_RECENT_H

#include "node/engine/base/ownlog/inflight.h"

/* Zero-initialise, then fill marks.key. */
struct outbox_recent {
    struct inflight marks; /* two keyed hashes for each waiting item: one of its id, and one of its bytes with its audience */
    /* for each waiting item, in order: the number of its outbox record, and its two keyed hashes in `marks` */
    struct buf queue;
    /* for each label: the number after that of the last record with an item of that label; 0: there was none */
    uint64_t label_ends[TLP_RED + 1];
};

enum outbox_match { OUTBOX_ABSENT, OUTBOX_SAME_ID, OUTBOX_SAME_ITEM };

void outbox_recent_free(struct outbox_recent *recent); /* `recent` may be used again afterwards */
/* Notes the items (node/control/items_body.h) of the record with this number. Numbers only rise. */
void outbox_recent_add(struct outbox_recent *recent, uint64_t number, struct bytes items,
                       const uint8_t audience_key[static HASH_BYTES]);
void outbox_recent_forget(struct outbox_recent *recent, uint64_t end); /* the records with numbers below `end` */
enum outbox_match outbox_recent_find(const struct outbox_recent *recent, const struct item *item, struct bytes encoded,
                                     const uint8_t audience_key[static HASH_BYTES]);

#endif
