/* apps: the list of applications, through which alone the core calls them. The Makefile generates it from APPS. */
#ifndef NODE_APPS_H
#define NODE_APPS_H

#include "crypto/err.h"
#include "node/apps/app.h"

#include <stddef.h>

extern const struct app *const apps[]; /* the lowest first; ends with null */

#define EACH_APP(one) for (const struct app *const *one##_at = apps, *one; (one = *one##_at); one##_at++)
/* Loops over the rows of each application's `table`, which ends with a row whose `key` is zero. Do not leave it with `break`. */
#define EACH_APP_ROW(row, table, key)                                                                                              \
    EACH_APP (row##_app)                                                                                                           \
        for (auto row = row##_app->table; row && row->key; row++)
/* The same for a table of pointers. */
#define EACH_APP_ENTRY(entry, table)                                                                                               \
    EACH_APP (entry##_app)                                                                                                         \
        for (auto entry = entry##_app->table; entry && *entry; entry++)

/* A table of the core's and the applications' rows, in a zeroed array. An empty row stays at its end. */
struct joined {
    void *rows;
    size_t row_bytes, capacity, count;
};
#define JOINED(array) ((struct joined){array, sizeof *(array), countof(array), 0})
void joined_insert(struct joined *table, size_t at, const void *row);
/* The place behind the row of this name, in a table whose rows begin with their name. There must be one. */
size_t joined_behind(const struct joined *table, const char *name);
static inline void joined_add(struct joined *table, const void *row) { joined_insert(table, table->count, row); }

#endif
