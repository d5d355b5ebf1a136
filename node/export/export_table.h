/* export_table: the values of a file that is kept up to date, stored by object and in output order. A change costs work for the
   added and removed objects and one pass over the output, not a query for all objects.

   The output always equals an export of the same objects (export_rows_sort), byte for byte. The table is in memory only: a
   withdrawn object is gone once it has been removed here and the file has been replaced. After a restart the table is filled again.

   An indicator is also stored before and after the time in which it is in force, but is written only during that time.

   Memory: an object has one block of 60 bytes, its id, and 7 bytes plus the value for each value that fits the format. Each value
   has a slot in the order and each object has one to two slots, 8 bytes each. An indicator of one domain takes about 176 bytes
   (measured: `make bench`, hooks). Objects without a value that fits are not stored. While many are added at once (the first fill),
   sorting takes 48 more bytes for each. */
#ifndef NODE_EXPORT_TABLE_H
#define NODE_EXPORT_TABLE_H

#include "node/base/hashtable.h"
#include "node/export/export.h"

#define EXPORT_TABLE_KEY_BYTES 16

struct export_held;

/* Begin with export_table_init, release with export_table_free. */
struct export_table {
    const struct export_options *options; /* borrowed: format and kinds_wanted */
    uint8_t key[EXPORT_TABLE_KEY_BYTES];  /* of the places of objects: random, so that no author can have them collide */
    struct hashtable places;              /* objects by author and id */
    const uint8_t **order; /* values, each by its record in its object's block; the first `sorted` ones stand in order */
    size_t count, sorted, capacity;
    struct export_held **gone; /* taken out, and still in `order` */
    size_t tombstone_count, tombstone_capacity;
    struct bytes *authors; /* names; owned */
    size_t author_count, author_last;
    uint32_t labels[TLP_RED + 1][PAP_RED + 1]; /* how many objects have each, of those that are in force for ever */
    uint64_t from_latest_ms;                   /* the latest start of an object that is counted in `labels` */
    size_t timed;                              /* the others */
    size_t conditioned;                        /* objects that have conditions of use which the format tells */
    size_t shown;                              /* objects in force when it was written last */
    uint64_t turns_ms;                         /* wall time when the next one comes into force or ends, as of then; 0: never */
    bool changed;                              /* values came or went since this was last set to false */
};

void export_table_init(struct export_table *table, const struct export_options *options,
                       const uint8_t key[static EXPORT_TABLE_KEY_BYTES]);
void export_table_free(struct export_table *table);
/* Empty again. */
void export_table_clear(struct export_table *table);

/* The newest version of an object: it takes the place of the one that is held of the same author and id, unless it stands `apart`: of an author
   whose name is not its own. ERR_MEMORY, ERR_LIMIT (more than 65,535 authors), ERR_RANGE (no id): the table is of no use any more but to be
   cleared. */
enum err export_table_put(struct export_table *table, const struct answer *answer, bool apart) MUST_USE;
/* The object is gone. OK also when it is not held. ERR_MEMORY as above. */
enum err export_table_take(struct export_table *table, struct bytes author, struct bytes id) MUST_USE;
/* At which cursor does the version stand that is held? 0: none is. */
uint64_t export_table_cursor(const struct export_table *table, struct bytes author, struct bytes id);

/* Writes all of it as a file of its format; `work` is a new export of the same options. ERR_MEMORY, or what the sink returned. */
enum err export_table_write(struct export_table *table, struct export *work) MUST_USE;

#endif
