/* csv: a table (RFC 4180, as spreadsheets and feeds write it) in; generated indicators out. table.h finds out how it is laid out, csvsource.h reads a row;
   deploy/manual/PUBLISH.md lists the columns. Lines that begin with # are comments. */
#ifndef NODE_CSV_H
#define NODE_CSV_H

#include "node/formats/markings/textlabel.h"
#include "node/formats/table/table.h"
#include "node/formats/text/input.h"

struct csv;

/* `options` is borrowed for the table's life; `offset_first` as in json_new. Null without memory. */
struct csv *csv_new(const struct intake_options *options, uint64_t offset_first);
void csv_free(struct csv *csv);

/* After csv_finish, or before the first byte: another table begins here; if `named`, commas part its fields, and
   its first row names them. What comments said still holds. */
void csv_next_table(struct csv *csv, struct intake_place place, bool named);
/* A line between tables, which may classify those that follow, or be their heading. */
void csv_comment(struct csv *csv, struct bytes line);

/* As intake_feed and intake_finish: bad rows are refused by themselves, and a table without a column for values ends it (ERR_SYNTAX). */
enum err csv_feed(struct csv *csv, struct bytes chunk) MUST_USE;
enum err csv_finish(struct csv *csv) MUST_USE;

/* A row that another reader has cut, and what that reader knows of it besides. Every member but `text` and `place` may be zero. */
struct csv_row {
    struct bytes text;
    struct intake_place place;
    const struct textlabel *outer, *label; /* of all rows; of this one */
    struct bytes labelled_at;              /* the member that has given `label` */
    const char *objection;                 /* why the row is no indicator */
    bool again;                            /* an earlier row had the same plain members, and has given their values */
    bool heading;                          /* it is no row, so its markings cover what follows, or as a footer all; needs `label` */
};

/* In place of csv_feed: csv_learn with the place of the first row, then each row, then csv_finish. *holds: the row was not set
   aside as a whole, so csv_left should count those of its cells that the text lacks (csvleft_cell). */
enum err csv_learn(struct csv *csv, struct table_sample sample, struct intake_place first) MUST_USE;
const struct table *csv_table(const struct csv *csv);
enum err csv_row_take(struct csv *csv, const struct csv_row *row, bool *holds) MUST_USE;
void csv_left(struct csv *csv, size_t field, struct bytes cell);

#endif
