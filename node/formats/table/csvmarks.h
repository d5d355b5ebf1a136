/* csvmarks: the columns of a table whose name says that they classify ("TLP Marking", "attribute_tag", "classification"), and what
   a row says in them. Pure. */
#ifndef NODE_CSVMARKS_H
#define NODE_CSVMARKS_H

#include "node/formats/text/csvrow.h"
#include "node/formats/table/generate.h"
#include "node/formats/markings/scheme.h"

/* Zero-initialise it for each table. */
struct csvmarks {
    struct csvmarks_column {
        size_t field;
        enum scheme_name name;
        bool text;            /* it may name a level among other words */
        bool conditions;      /* it is a line of conditions.h */
        struct bytes heading; /* lives as long as the arena given to csvmarks_heading */
    } columns[CSV_COLUMNS_MAX];
    size_t count;
    struct marks marks; /* of the row under way */
};

/* Registers such a column. `otherwise`: the column's scheme if its heading names none. */
void csvmarks_column(struct csvmarks *marks, size_t field, struct bytes heading, enum scheme_name otherwise,
                     struct arena *headings);

/* Adds what the row says to the source: its label, its marks, and what is not understood, in views into `arena`. */
void csvmarks_read(struct csvmarks *marks, const struct csvrow *row, struct arena *arena, struct generate_source *source);

#endif
