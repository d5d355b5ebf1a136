/* csv: a table (RFC 4180, as spreadsheets and feeds write it) in; generated indicators out. table.h finds out how it is laid out, csvsource.h reads a row;
   deploy/manual/PUBLISH.md lists the columns. Lines that begin with # are comments. */
#ifndef NODE_CSV_H
#define NODE_CSV_H

#include "node/formats/text/input.h"

struct csv;

/* `options` is borrowed for the table's life; `offset_first` as in json_new. Null without memory. */
struct csv *csv_new(const struct intake_options *options, uint64_t offset_first);
void csv_free(struct csv *csv);
/* Before the first byte is fed: commas part the fields, and the first row names them, whatever it looks like. */
void csv_names_first(struct csv *csv);

/* After csv_finish, or before the first byte: another table begins here; if `named`, as with csv_names_first. What comments said
   still holds. */
void csv_next_table(struct csv *csv, struct intake_place place, bool named);
/* A line between tables, which may classify those that follow, or be their heading. */
void csv_comment(struct csv *csv, struct bytes line);

/* As intake_feed and intake_finish: bad rows are refused by themselves, and a table without a column for values ends it (ERR_SYNTAX). */
enum err csv_feed(struct csv *csv, struct bytes chunk) MUST_USE;
enum err csv_finish(struct csv *csv) MUST_USE;

#endif
