/* csvsource: reads one row of a table: its values, and the properties that apply to each of them. Pure. */
#ifndef NODE_CSVSOURCE_H
#define NODE_CSVSOURCE_H

#include "node/formats/table/csvmarks.h"
#include "node/formats/table/generate.h"
#include "node/formats/table/rowstatus.h"
#include "node/formats/values/prose.h"
#include "node/formats/values/reading.h"
#include "node/formats/table/table.h"

#define CSVSOURCE_REASON_BYTES 256

/* A column of values. */
struct csvsource_column {
    size_t field;
    unsigned kinds;
    bool typed; /* the row's type column says which kind of value this column's cell holds */
};

/* A cache of the types seen so far, with their meanings. */
#define CSVSOURCE_TYPES 16
struct csvsource_type {
    char text[32];
    size_t size;
    unsigned kinds;
    enum kindwords_said said;
};

struct csvsource {
    const struct intake_options *options; /* the intake's options; like the table, not owned */
    const struct table *table;
    int fields[COLUMN_USE_COUNT]; /* for each enum column_use, the index of the field that has it, or -1 */
    int tlp;                      /* the field whose cells have to be TLP labels, or -1 */
    struct csvsource_column values[CSV_COLUMNS_MAX];
    size_t value_count;
    struct csvsource_status {
        size_t field;
        enum rowstatus reading;
    } statuses[CSV_COLUMNS_MAX]; /* the columns that may mark a row as revoked, inactive or benign */
    size_t status_count;
    enum prose_heading section; /* what the heading above the table announced */
    struct csvmarks marks;
    struct csvsource_type types[CSVSOURCE_TYPES];
    bool windows;       /* the row was not UTF-8: non-ASCII letters are a guess, so no value may contain one */
    struct arena arena; /* memory for the current row */
    char reason[CSVSOURCE_REASON_BYTES];
};

void csvsource_init(struct csvsource *reader, const struct intake_options *options, const struct table *table, struct arena *names);
void csvsource_free(struct csvsource *reader);

/* Reads the properties common to all values of the row. Views point into the row and the reader and are valid until the next row.
   False: the row is refused, and `reason` says why. */
bool csvsource_row(struct csvsource *reader, const struct csvrow *row, struct generate_source *source) MUST_USE;

enum csvsource_said { CSVSOURCE_NOTHING, CSVSOURCE_VALUES, CSVSOURCE_REFUSED };

/* The values of one cell. An address range, or a type such as "domain|ip", gives several. */
struct csvsource_values {
    struct reading list[READING_NETWORKS_MAX];
    size_t count;
};

/* Reads the value column number `index`. If the cell is refused, `reason` says why. */
enum csvsource_said csvsource_values(struct csvsource *reader, const struct csvrow *row, size_t index,
                                     struct csvsource_values *out) MUST_USE;

/* Is this value, of the column `index`, only the host of a URL in another column of the row, or the domain above that host?
   Blocking it would block everybody else on a shared site. A column that the operator chose is believed. */
bool csvsource_context(struct csvsource *reader, const struct csvrow *row, size_t index, struct observable value);

/* True if a row without any value must be refused. That is not so if each kind of value has its own column. */
bool csvsource_needs_value(const struct csvsource *reader);

#endif
