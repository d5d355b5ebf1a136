/* rehearsal: what a dry run would do at each agency. Its items take the path of real ones (items.h), and this module counts the
   verdicts. An agency that is no recipient may be among them: a new version that leaves it out recalls the one that it has. */
#ifndef NODE_REHEARSAL_H
#define NODE_REHEARSAL_H

#include "node/base/hashtable.h"

struct client;
struct engine;
struct item;
struct item_verdict;

#define REHEARSAL_NAMED_MAX 10 /* objects that are named for each agency and fate */

enum fate {
    FATE_GOES,
    FATE_KNOWN, /* the agency has it already */
    FATE_REFUSED,
    FATE_PASSED_OVER, /* it was recalled, or has a later version */
    FATE_REPLACED,    /* it goes, and takes the place of a version that the agency has */
    FATE_RECALLED,
    FATE_COUNT
};

struct fates {
    uint64_t key; /* the first bytes of the agency's id */
    uint64_t counts[FATE_COUNT];
    struct buf names[FATE_COUNT]; /* packed, of the first objects */
};

/* Zero-initialise. */
struct rehearsal {
    struct fates common;       /* what holds for every recipient */
    struct hashtable agencies; /* struct fates: what holds for one agency besides */
    bool torn;                 /* it was to go whole, and nothing goes */
    bool failed;
};
void rehearsal_free(struct rehearsal *rehearsal);

/* Call directly after the item was judged. `flags`: CONTROL_ITEM_ bits. Views end. */
void rehearsal_note(struct engine *engine, struct client *client, struct bytes encoded, unsigned flags,
                    const struct item_verdict *verdict);
/* The item's weaker forms would end (publications/raising.h). Call before rehearsal_note. Views end. */
void rehearsal_raised(struct engine *engine, struct client *client, const struct item *item, unsigned flags,
                      const struct item_verdict *verdict);
/* This object of the agency would be recalled. Views end, so `id` must not point into one. */
void rehearsal_ends(struct engine *engine, struct client *client, struct bytes id);

#endif
