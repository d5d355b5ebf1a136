/* csvmarks: the columns whose name shows that they hold a classification ("TLP Marking", "attribute_tag", "classification"), and
   the markings of a row in them. Pure. */
#ifndef NODE_CSVMARKS_H
#define NODE_CSVMARKS_H

#include "node/formats/text/csvrow.h"
#include "node/formats/table/generate.h"
#include "node/formats/table/table.h"

/* A table's classification columns, and the current row's markings. Zero-initialise it for each table. */
struct csvmarks {
    struct csvmarks_column {
        size_t field;
        enum scheme_name name;
        bool text;                      /* the column holds prose, which may name a classification level among other words */
        bool conditions;                /* the column holds conditions of use, as conditions.h writes them */
        const struct affected_fit *fit; /* the known format whose words the column has; null: none */
        struct bytes heading;           /* the column's name; valid as long as the arena given to csvmarks_column */
    } columns[CSV_COLUMNS_MAX];
    size_t count;
    struct marks marks;      /* the current row's marks */
    struct textlabel others; /* what its cells in other columns say */
};

/* Registers a column that holds classifications. `otherwise` is the scheme to assume if its heading names none. */
void csvmarks_column(struct csvmarks *marks, size_t field, struct bytes heading, enum scheme_name otherwise,
                     struct arena *headings);

/* Adds the row's label, marks and unknown markings to `source`, from which the row's indicators are generated. The texts are views
   into `arena`. */
void csvmarks_read(struct csvmarks *marks, const struct csvrow *row, struct arena *arena, struct generate_source *source);

/* After csvmarks_read. A cell that is wholly a marking covers its row in any column, unless the operator has switched off a column
   that is named for markings. Returns the column of the strictest such cell; table->count: there is none. */
size_t csvmarks_others_read(struct csvmarks *marks, const struct table *table, const struct csvrow *row,
                            struct generate_source *source);
/* After csvmarks_read: adds a label that stands outside the cells, and lives as long as the row. */
void csvmarks_add(struct csvmarks *marks, const struct textlabel *label, struct generate_source *source);

#endif
