#include "node/base/apps.h"

#include <assert.h>
#include <string.h>

void joined_insert(struct joined *table, size_t at, const void *row) {
    assert(at <= table->count);
    assert(table->count + 1 < table->capacity);
    char *place = (char *)table->rows + at * table->row_bytes;
    memmove(place + table->row_bytes, place, (table->count++ - at) * table->row_bytes);
    memcpy(place, row, table->row_bytes);
}

size_t joined_behind(const struct joined *table, const char *name) {
    for (size_t at = 0;; at++) {
        assert(at < table->count);
        const void *row = (const char *)table->rows + at * table->row_bytes;
        if (strcmp(*(const char *const *)row, name) == 0) return at + 1;
    }
}
