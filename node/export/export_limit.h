/* export_limit: fits an export into a tool that holds only so many entries. A value that another entry covers takes no place,
   adjacent networks may be merged, and of the rest those with the best scores stay. Pure. */
#ifndef NODE_EXPORT_LIMIT_H
#define NODE_EXPORT_LIMIT_H

#include "node/export/export_rows.h"
#include "node/formats/text/arena.h"

struct export_limit {
    size_t values; /* 0: no limit */
    size_t offset; /* so many of the best entries are passed over */
    bool merges;   /* two halves of a network become that network */
};

struct export_cut {
    size_t kept, cut;
    unsigned score; /* if something was cut: the lowest of those kept */
    size_t covered; /* values that need no entry of their own */
};

/* Keeps the rows of the best entries; of equal scores, the one that arrived last. An entry has the best score of all that it
   covers. `below`: the format blocks all names below a listed one. `rows` are sorted, before and after; merged networks are in
   `arena`. ERR_MEMORY. */
enum err export_limit_apply(const struct export_limit *limit, bool below, struct export_rows *rows, struct arena *arena,
                            struct export_cut *out);

#endif
