/* tablecells: what the first cells of each column look like; tablejudge.h decides by that. Pure.

   tablejudge.c decides, from a layout (layouts.h), the column's name (column_names.c, kindwords.c), its first cells and the
   operator's choice. table.c finds the delimiter and the header row. */
#ifndef NODE_TABLECELLS_H
#define NODE_TABLECELLS_H

#include "node/formats/table/table.h"
#include "node/formats/values/reading.h"

/* Statistics of one column's cells. */
struct tablecells_column {
    /* number of non-empty cells, and of cells with each kind of value; JA3 and JA4 fingerprints are counted as MD5 */
    unsigned filled, kinds[OBSERVABLE_KIND_COUNT];
    unsigned numbers, dates, cves;
    unsigned digits; /* number of cells with a digit */
    /* number of cells that show themselves to be identifiers of each kind, and of those that the column's name promises */
    unsigned evident[IDENTIFIER_KIND_COUNT], promised;
    uint64_t latest_ms; /* the latest date among the cells */
    unsigned records;   /* number of cells that are types of DNS records */
    unsigned rooted;    /* number of cells that begin with a slash */
    unsigned local;     /* number of cells with a backslash */
    unsigned blanks;    /* number of cells with several words */
    unsigned notes;     /* number of cells with more than three words */
    /* types: number of cells that name a kind of value, supported or not; threats: number of cells that name a sort of threat, such
       as "phishing" */
    unsigned types, threats;
    unsigned kinded; /* number of cells that name a kind of value that can be published */
    unsigned ids;    /* number of cells that are STIX ids */
    unsigned labels; /* number of cells that are full TLP or PAP labels, such as "TLP:RED" */
    /* number of rows in which this column was filled while all other columns of indicator values were empty */
    unsigned alone;
    /* for each enum date_order (day first, month first), the number of dates that can be read only in that order */
    unsigned orders[3];
};

struct tablecells {
    struct arena arena;
    const struct row_reader *sink; /* whose names count as known ones too; may be null */
    unsigned rows;
    struct tablecells_column columns[CSV_COLUMNS_MAX];
    struct reading readings[READING_NETWORKS_MAX]; /* scratch space for the values parsed from one cell */
};

struct tablecells *tablecells_new(void); /* creates empty statistics of a table's cells; null if out of memory */
void tablecells_free(struct tablecells *cells);

/* The kind of value that a cell holds; OBSERVABLE_TEXT: none. */
enum observable_kind tablecells_kind(struct tablecells *cells, struct bytes cell);

/* How many indicators the cell consists of, and of which *kinds. A name with an unknown top-level domain is none. */
size_t tablecells_indicators(struct tablecells *cells, struct bytes cell, unsigned *kinds);

/* True for a placeholder: "n/a", "-", "none". */
bool tablecells_empty(struct bytes cell);

/* Adds a row of values to the statistics. Each column must already have the meaning that its name suggests. */
void tablecells_add(struct tablecells *cells, const struct table *table, const struct csvrow *row);

#endif
