/* table: how a table is read: its delimiter, the position of its header and first values, and each column's meaning
   (tablejudge.h). It is learned from the first rows. Pure. */
#ifndef NODE_TABLE_H
#define NODE_TABLE_H

#include "node/formats/text/arena.h"
#include "node/formats/table/affected_layouts.h"
#include "node/formats/table/column.h"
#include "node/formats/text/csvrow.h"

#define TABLE_SAMPLE_BYTES (64 * 1024)
#define TABLE_REASON_BYTES 256

/* What determined a column's meaning: its name, its cells, the operator's choice, a layout, or a known format. */
enum table_by { TABLE_BY_NAME, TABLE_BY_CELLS, TABLE_BY_OPERATOR, TABLE_BY_LAYOUT, TABLE_BY_FORMAT };

struct table_column {
    struct bytes name; /* the column's name in the header; empty: it has none. Valid as long as the arena */
    struct column column;
    struct column meant; /* what a layout would say: the same, before a title or the want of --personal has changed it */
    enum table_by by;
    unsigned rank;       /* among the columns of a known format: of two with the same kinds, the first filled one counts */
    unsigned kinds;      /* of the values among its sampled cells */
    bool labelled;       /* it is nested and has markings, which count without a column */
    bool nested, holder; /* a member of JSON inside another; a member that only has such members */
    /* number of this column's non-empty cells in the first rows, which are sampled to guess what the column holds */
    unsigned filled;
    unsigned fitting;  /* number of sampled cells that are values of the column's kinds; the confidence is fitting / filled */
    const char *doubt; /* why the column is skipped although it has values; null: it is not skipped */
    bool told;         /* the operator has been told that it is skipped */
    bool emails;       /* most of its sampled cells are e-mail addresses */
    bool words;        /* none of its sampled cells has a digit */
    bool some_dates;   /* its sampled cells are dates or empty, and some are empty, while another column dates every row */
    bool victims;      /* it is left out because it may have victims (victims.h) */
    bool tells;        /* its cell may say that the row is about a victim, or void */
    bool seen;         /* it says when an observation was made (csvseen.h) */
    uint64_t until_ms; /* the column's latest date, if all its cells are dates; otherwise 0 */
};

struct table {
    char delimiter;
    uint64_t names_line;   /* the header's line, from 1; 0: there is no header */
    size_t first_at;       /* offset of the first row of values */
    uint64_t first_line;   /* line number of the first row of values, from 1 */
    enum date_order dates; /* whether day or month comes first in ambiguous dates such as 01/02/2031 */
    bool texts;            /* the columns other than those of indicator values contain text, not just numbers */
    size_t count;
    struct table_column columns[CSV_COLUMNS_MAX];
    const struct table_layout *layout; /* by which it is read; null: none */
    struct affected_fit fit;           /* what it is as a report about affected hosts */
    bool own_records;                  /* it stays with this agency, so it may have victims */
    bool victims;                      /* it has nothing else, so no row is published */
    bool kept;                         /* it is read by a guess, as it was before (events.h) */
    bool json;                         /* the rows are JSON objects */
    bool refused;                      /* it cannot be read, and its columns are shown only to be corrected */
    bool unclear;                      /* an ambiguous table: the operator must say how to read it */
    uint64_t fault_line;               /* the line that `reason` refers to, if the table cannot be read */
    char reason[TABLE_REASON_BYTES];
};

/* The first bytes of an input, from which a table's layout is learned. */
struct table_sample {
    struct bytes text;
    bool last;  /* the sample is the whole input */
    bool named; /* the delimiter is known to be a comma, and the first row to be the header */
    /* Of JSON rows: */
    size_t nested_from; /* the first nested column; all after it are nested too */
    bool json;
    bool own_records; /* as in struct intake_options */
};

/* Learns a table's layout from the sample. `choices` are the operator's, and may be null. False: table->reason says why the sample
   is not a table. */
bool table_learn(struct table *table, struct table_sample sample, const struct column_choices *choices,
                 struct arena *arena) MUST_USE;

/* True if the text is a table, rather than a list of values with an occasional delimiter. */
bool table_likely(struct bytes text, bool last);

/* True if a header that names a column of values is followed by rows of the same width. */
bool table_named(struct bytes text, bool last);

/* True if the text has a header that a layout or a known format fits. `choices` may be null. */
bool table_fitted(struct bytes text, bool last, const struct column_choices *choices);

/* A column's name for a message, or its number. Returns `out`. */
#define TABLE_NAME_BYTES 64
const char *table_column_name(char out[static TABLE_NAME_BYTES], const struct table *table, size_t index);
/* The options that take a column with values of these kinds, besides those that are taken now. Returns `out`. */
#define TABLE_OPTION_BYTES 160
const char *table_option(char out[static TABLE_OPTION_BYTES], const struct table *table, size_t index, unsigned kinds);
/* The option for this column alone. */
const char *table_option_alone(char out[static TABLE_OPTION_BYTES], const struct table *table, size_t index, unsigned kinds);

#endif
