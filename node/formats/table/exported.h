/* exported: recognises the table that `comity export csv` writes, whose rows are copies of stored objects' values. Pure. */
#ifndef NODE_TABLE_EXPORTED_H
#define NODE_TABLE_EXPORTED_H

#include "node/formats/table/table.h"

static inline bool table_exported(const struct table *table) {
    static const char *const names[] = {"value", "kind", "label", "author", "id"};
    for (size_t i = 0; i < countof(names); i++)
        if (i == table->count || !bytes_equal_text(table->columns[i].name, names[i])) return false;
    return true;
}

#endif
