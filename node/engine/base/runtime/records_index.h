/* records_index: finds the rows of a large table of records (records.h) by a key, without reading the others. It follows the table
   when it is asked, so the code that adds and drops rows need not know of it. A row's keys must never change. */
#ifndef NODE_RECORDS_INDEX_H
#define NODE_RECORDS_INDEX_H

#include "node/base/hashtable.h"

#define RECORDS_KEYS_MAX 2

struct records;

/* Zero-initialise. */
struct records_index {
    struct hashtable lists; /* for each key, the numbers of its rows in ascending order; some rows may be gone */
    uint64_t next;          /* the rows in front of this number are filed */
    size_t filed;
};
void records_index_free(struct records_index *index);

/* Gives the keys of the row at `at`, and returns how many it has. */
typedef size_t records_keys(const struct records *records, size_t at, uint64_t out[static RECORDS_KEYS_MAX]);
/* The first row from `at` on that may have the key, which the caller checks; the table's count or more if there is none. */
size_t records_index_next(struct records_index *index, const struct records *records, records_keys *keys, uint64_t key, size_t at);

#endif
