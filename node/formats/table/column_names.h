/* column_names: known column names, in English and the other languages of agencies' spreadsheets. Pure. */
#ifndef NODE_COLUMN_NAMES_H
#define NODE_COLUMN_NAMES_H

#include "node/formats/table/column.h"

/* `folded`: the whole name after fold(). False if it is not a known name. */
bool column_named(const char *folded, struct column *out);

#endif
