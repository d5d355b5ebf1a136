/* column_names: known column names, in English and the other languages of agencies' spreadsheets. Pure. */
#ifndef NODE_COLUMN_NAMES_H
#define NODE_COLUMN_NAMES_H

#include "node/formats/table/column.h"

/* Looks up a column's meaning by its whole name, normalised by fold(). False if the name is not known. */
bool column_named(const char *folded, struct column *out);

/* Do some words of the name say that the row expires? False if they speak of something else's end, such as a certificate's. */
bool column_names_expiry(struct bytes name);

/* Is this the name of a column with the paths of web pages? */
bool column_names_path(struct bytes name);

#endif
