/* table: how a table is laid out: its delimiter, where its names and its first values stand, and what each column holds. Learned
   from the first rows: names count first, then what the cells look like, and what an operator says before both. Pure. */
#ifndef NODE_TABLE_H
#define NODE_TABLE_H

#include "node/formats/text/arena.h"
#include "node/formats/table/column.h"
#include "node/formats/text/csvrow.h"

#define TABLE_SAMPLE_BYTES (64 * 1024)
#define TABLE_REASON_BYTES 256

/* The evidence that determined a column's meaning. */
enum table_by { TABLE_BY_NAME, TABLE_BY_CELLS, TABLE_BY_OPERATOR };

struct table_column {
    struct bytes name; /* as it stands in the table; empty: it has none. Lives as long as the arena */
    struct column column;
    enum table_by by;
    unsigned filled;   /* cells of the sample with something in them */
    unsigned fitting;  /* those that are values of the column's kinds: the confidence is fitting / filled */
    const char *doubt; /* why it is left out although values stand in it; null: no doubt */
    uint64_t until_ms; /* the latest of its dates, where all cells are dates; else 0 */
};

struct table {
    char delimiter;
    uint64_t names_line;   /* from 1; 0: nothing names the columns */
    size_t first_at;       /* where the first row of values stands in the text */
    uint64_t first_line;   /* from 1 */
    enum date_order dates; /* of dates that could be read in two ways */
    bool texts;            /* beside the values stands more than numbers */
    size_t count;
    struct table_column columns[CSV_COLUMNS_MAX];
    bool unclear;        /* it is a table, and an operator has to say how it is meant */
    uint64_t fault_line; /* of the reason, when the text is no table that can be read */
    char reason[TABLE_REASON_BYTES];
};

/* The beginning of an input. */
struct table_sample {
    struct bytes text;
    bool last;  /* it is the whole input */
    bool named; /* commas part the fields, and the first row is known to name them */
};

/* `choices` may be null. False: `reason` says why the sample is no table. */
bool table_learn(struct table *table, struct table_sample sample, const struct column_choices *choices,
                 struct arena *arena) MUST_USE;

/* Is this a table, and no list of values that has a delimiter in it here and there? */
bool table_likely(struct bytes text, bool last);

/* Does a row of names, one of which stands for values, head rows of the same width? */
bool table_named(struct bytes text, bool last);

#endif
