/* value_sort: sorts values by kind and bytes, as exports do, in little more memory than they take compressed. It is a merge sort of
   runs that wait in spools. */
#ifndef NODE_WEB_VALUE_SORT_H
#define NODE_WEB_VALUE_SORT_H

#include "gossip/records/item.h"
#include "node/web/spool.h"

#define VALUE_SORT_RUN_BYTES (512 * 1024)

/* Zero-initialise; release with value_sort_free. */
struct value_sort {
    struct buf fresh; /* the values that are in no run yet */
    size_t fresh_count;
    struct value_run *runs; /* once values are taken, a heap of those that have some left */
    size_t run_count, run_capacity;
    bool merging, failed;
    uint8_t given[2][ITEM_VALUE_BYTES_MAX]; /* the last two values */
    unsigned given_last;
};

/* The value has at most ITEM_VALUE_BYTES_MAX bytes. Not after the first value_sort_next. */
void value_sort_add(struct value_sort *sort, struct observable value);
/* Takes out the least value, which stays valid during the next call too. False: none is left, or memory ran out (`failed`). */
bool value_sort_next(struct value_sort *sort, struct observable *out);
void value_sort_free(struct value_sort *sort);

#endif
