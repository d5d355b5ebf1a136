/* csvleft: tells the operator which columns of a table are left out, how many indicators they have, and which option takes those.
   Pure. */
#ifndef NODE_CSVLEFT_H
#define NODE_CSVLEFT_H

#include "node/formats/table/tablecells.h"
#include "node/formats/text/input.h"

/* The counts of one table. The last one is for JSON's members that found no room as columns. */
struct csvleft {
    const struct intake_options *options;
    const struct table *table;
    struct tablecells *kinds; /* null: nobody wants the counts */
    struct csvleft_column {
        uint64_t indicators, doubted; /* `doubted`: the other cells of a column that has a doubt */
        uint64_t dotted;              /* cells such as "login.failed", which have a domain's form and no known top-level domain */
        unsigned kinds;
    } columns[CSV_COLUMNS_MAX + 1];
};

/* Names the columns that are left out, at the header's place, and begins to count. False without memory. */
bool csvleft_begin(struct csvleft *left, const struct intake_options *options, const struct table *table,
                   const struct intake_place *head) MUST_USE;
/* Counts a cell, if its column is left out. */
void csvleft_cell(struct csvleft *left, size_t field, struct bytes cell);
/* Reports the counts. */
void csvleft_end(struct csvleft *left, const struct intake_place *place);
void csvleft_free(struct csvleft *left);

#endif
