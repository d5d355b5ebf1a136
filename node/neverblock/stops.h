/* stops: how many values each never-block list stopped. Zero-initialise. Pure. */
#ifndef NODE_NEVERBLOCK_STOPS_H
#define NODE_NEVERBLOCK_STOPS_H

#include "gossip/codec/schema.h"
#include "node/neverblock/lists.h"

#define STOPS_ROWS_MAX 16

struct stops_row {
    char list[LISTS_NAME_BYTES_MAX + 1];
    uint64_t count;
};
SCHEMA_FOR(stops_row);

struct stops {
    struct stops_row rows[STOPS_ROWS_MAX]; /* one row for each never-block list; the last row sums up all lists that do not fit */
    size_t count;
};

void stops_add(struct stops *stops, const char *list, uint64_t count);

#endif
