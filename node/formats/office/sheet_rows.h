/* sheet_rows: a sheet as lines of text, one for each row: what a person sees of it, or all of it for a search. Pure. */
#ifndef NODE_SHEET_ROWS_H
#define NODE_SHEET_ROWS_H

#include "node/formats/office/conversion.h"
#include "node/formats/office/sheet.h"

/* Appends the rows: for tables as CSV, with each row and column in its place; otherwise with tabs between the cells. */
void sheet_rows_put(struct conversion *out, const struct sheet *sheet, const struct sheet_book *book);

/* Is there no table, but only text, as on a cover sheet? */
bool sheet_rows_only_text(const struct sheet *sheet, const struct sheet_book *book);

/* For a sheet that is left out: adds its labels to the conversion's. */
void sheet_rows_pass(struct conversion *out, const struct sheet *sheet, const struct sheet_book *book);

#endif
