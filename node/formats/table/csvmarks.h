/* csvmarks: the columns whose name shows that they hold a classification ("TLP Marking", "attribute_tag", "classification"), and
   the markings of a row in them. Pure. */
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
        bool text;            /* prose, which may name a level among other words */
        bool conditions;      /* conditions of use, as conditions.h writes them */
        struct bytes heading; /* lives as long as the arena given to csvmarks_heading */
    } columns[CSV_COLUMNS_MAX];
    size_t count;
    struct marks marks; /* the current row's marks */
};

/* Registers such a column. `otherwise`: the column's scheme if its heading names none. */
void csvmarks_column(struct csvmarks *marks, size_t field, struct bytes heading, enum scheme_name otherwise,
                     struct arena *headings);

/* Adds the row's label, marks and unknown markings to the source, as views into `arena`. */
void csvmarks_read(struct csvmarks *marks, const struct csvrow *row, struct arena *arena, struct generate_source *source);

#endif
