/* plan: a small answer reads little of the store. Say one of a million objects has the tag that a feed's filter names. The index
   (ledger/text_index.h) knows which slices of 256 cursors have the tag's words, and the walk passes over all others:

       struct plan plan = {.filters = {filter}, .now_ms = sight.facts.context.now_ms};
       plan_walk(&plan, &walk);
       while (walk_next(&walk, &view)) ...                  tests the filter and the reader's rights, as it would without a plan
       plan_free(&plan);

   A plan decides nothing about an object: it only leaves out some that the caller's own test would refuse. So the answer is that of
   a plain walk for every reader, also where the index is not made yet. A plan lasts as long as its walk. */
#ifndef NODE_QUERY_PLAN_H
#define NODE_QUERY_PLAN_H

#include "node/base/hashtable.h"
#include "node/engine/base/ledger/text_index.h"
#include "node/engine/holdings/objects/walk.h"

struct filter;
struct words;

struct plan {
    /* What a wanted object has. Every member that is not zero holds; all are borrowed. */
    const struct filter *filters[2];
    uint64_t now_ms; /* for the filters' tests of age */
    const struct words *words;
    char (*types)[ITEM_TYPE_BYTES_MAX + 1]; /* one of these */
    size_t type_count;
    const char *valueless; /* this type, and no value */
    struct bytes id_beginning;
    struct observable inside; /* a value inside this network; or a name below this domain, or a URL at it or below it */
    unsigned labels;          /* a bit for each; serves only a forward walk */
    enum text_index_side side;
    /* It is this agency's, and has one of these marks in the register (objects/register.h) or is a part of such a notification. */
    const uint64_t *marks;
    size_t mark_count;
    /* Any other condition: a bit for each slice that may have a wanted object, by the functions of item_keys.h. */
    uint64_t (*where)(const void *wanted, struct key_index keys);
    const void *wanted;

    uint64_t passed; /* cursors that were not read */

    struct {
        struct walk *walk;
        bool indexed; /* the range is worth asking the index */
        struct text_index_scan scan;
        const struct text_index_stretch *stretch; /* that is being asked */
        struct hashtable values;                  /* where the store's index has each value of the filters */
        uint64_t (*skip)(void *context, uint64_t cursor);
        void *context; /* of the walk's own `skip`, which still counts */
    } own;
};

/* Call before the first walk_next. The plan also ends the walk's turn when it has asked the index a lot. */
void plan_walk(struct plan *plan, struct walk *walk);
void plan_free(struct plan *plan); /* `passed` stays valid */

#endif
