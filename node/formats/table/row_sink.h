/* row_sink: where a table's rows go if they are not to become indicators. The readers of tables (csv.h, jsonrows.h) find the rows
   as they always do, and hand them over as named cells. node/formats/row_reader.h is the entry point. Pure. */
#ifndef NODE_ROW_SINK_H
#define NODE_ROW_SINK_H

#include "node/formats/markings/textlabel.h"
#include "node/formats/text/arena.h"
#include "node/formats/text/csvrow.h"
#include "node/formats/text/input.h"

/* All views end with the call. */
struct table_row {
    const struct bytes *names, *cells; /* a column without a header has an empty name. Cells may be no UTF-8 */
    size_t count;
    bool whole;       /* these are all columns of the table; in JSON each row has its own */
    bool first;       /* of its table */
    bool undecoded;   /* the header is no UTF-8, so that letters beyond ASCII in the names are guesses */
    size_t titles;    /* lines above the header that are no comments */
    const char *file; /* the input's name, or that of the archive's file; may be null */
    struct intake_place place;
};

/* Zero-initialise what the caller does not set. */
struct row_reader {
    const struct column_choices *choices; /* the key of JSON's rows, the layouts and the file's name; may be null */
    bool plain; /* a header has a name that `knows` knows, or there is none; and rows may differ from it in width */
    void *context;
    /* Is this a column's name that the caller knows? That finds the header. */
    bool (*knows)(void *context, struct bytes name);
    /* Does such a column say what its row is about? Each record in a list of JSON that has one is a row. May be null. */
    bool (*subject)(void *context, struct bytes name);
    enum err (*row)(void *context, const struct table_row *row); /* an error ends the reading */
    void (*skip)(void *context, const struct intake_place *place, const char *reason);

    struct textlabel label; /* of titles, comments, footers, sheets' names and what stands around or deep in JSON's rows */
    char reason[INTAKE_REASON_BYTES];
    struct intake_place place; /* of `reason` */

    bool refused; /* `reason` is of a refusal that ends the reading, or else becomes a skip when the next thing happens */
    struct arena arena;
};

void row_sink_refuse(struct row_reader *reader, const struct intake_place *place, const char *reason);
void row_sink_flush(struct row_reader *reader);
/* Ends the reading, also that of a workbook's other sheets. Returns the error to pass up. */
#define ROW_SINK_FAILED ERR_FORMAT
enum err row_sink_fail(struct row_reader *reader, const struct intake_place *place, const char *reason);

/* What all rows of this table have in common. `names` gets its header, whose labels count. */
struct table_row row_sink_header(struct row_reader *reader, const struct table *table, struct bytes names[static CSV_COLUMNS_MAX],
                                 const char *file);
/* `row` has all but its cells. */
enum err row_sink_csv(struct row_reader *reader, struct table_row *row, const struct csvrow *fields);
/* The same for an entry of JSON as packed cells (jsoncells.h). `around`: the cells of the objects around it. */
struct row_sink_json {
    const struct known *format;
    bool fitted;       /* `format` was looked for */
    bool keyed;        /* the operator has said where the rows are */
    struct buf listed; /* the path of the list that has given rows */
};
enum err row_sink_json(struct row_reader *reader, struct row_sink_json *json, struct table_row *row, struct bytes cells,
                       struct bytes around);

#endif
