#include "node/neverblock/stops.h"

#include "gossip/codec/schema_table.h"

#include <stdio.h>

SCHEMA(stops_row, CHARS(list), UINT(count));

void stops_add(struct stops *stops, const char *list, uint64_t count) {
    size_t at = 0;
    while (at < stops->count && strcmp(stops->rows[at].list, list) != 0) at++;
    if (at == STOPS_ROWS_MAX) at--;
    if (at == stops->count) snprintf(stops->rows[stops->count++].list, sizeof stops->rows[at].list, "%s", list);
    stops->rows[at].count += count;
}
