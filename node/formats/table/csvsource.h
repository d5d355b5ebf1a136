/* csvsource: reads one row of a table: its values, and the properties that apply to each of them. Pure. */
#ifndef NODE_CSVSOURCE_H
#define NODE_CSVSOURCE_H

#include "node/formats/table/csvmarks.h"
#include "node/formats/table/rowjudge.h"
#include "node/formats/table/generate.h"
#include "node/formats/values/prose.h"
#include "node/formats/values/reading.h"
#include "node/formats/table/table.h"

#define CSVSOURCE_REASON_BYTES 256

/* A table column that holds indicator values. */
struct csvsource_column {
    size_t field;
    unsigned kinds;
    bool typed; /* the row's type column says which kind of value this column's cell holds */
};

/* The size of a cache of the texts seen in a table's type column, with the kinds of value that they name. */
#define CSVSOURCE_TYPES 16
struct csvsource_type {
    char text[32];
    size_t size;
    unsigned kinds;
    enum kindwords_said said;
};

struct csvsource {
    const struct intake_options *options; /* the options of this import; neither they nor the table are owned by this struct */
    const struct table *table;
    int fields[COLUMN_USE_COUNT]; /* for each enum column_use, the index of the field that has it, or -1 */
    int tlp;                      /* the index of the column whose cells have to be TLP labels, or -1 */
    int scheme, port, query;      /* the columns that hold further parts of a URL beside its path, or -1 */
    struct csvsource_column values[CSV_COLUMNS_MAX];
    size_t value_count;
    struct rowjudge judge;
    bool dated[CSV_COLUMNS_MAX]; /* the column is unknown, and may give the day on which a row was removed */
    enum prose_heading section;  /* what the heading above the table announced */
    struct csvmarks marks;
    struct csvsource_type types[CSVSOURCE_TYPES];
    bool garbled;     /* the cell that was refused last is no value of any kind */
    bool disowned;    /* the row that was refused last calls its values wrong */
    bool retracted;   /* the row or cell that was refused last says that it is no indicator, or no longer one */
    bool victim;      /* the row is about a victim */
    unsigned hostile; /* the kinds of its values that a known format blocks */
    bool spared;      /* ... and gives only the values that the operator means (victims_meant) */
    bool other_kind;  /* the cell that was refused last is sound, but of a kind that is not published */
    const char *held; /* if a column that only seems to cancel rows has refused the last one: `held_reason` */
    char held_reason[CSVSOURCE_REASON_BYTES];
    struct arena arena; /* memory for the current row */
    char reason[CSVSOURCE_REASON_BYTES];
};

void csvsource_init(struct csvsource *reader, const struct intake_options *options, const struct table *table, struct arena *names);
void csvsource_free(struct csvsource *reader);

/* Reads the properties common to all values of the row. Views point into the row and the reader and are valid until the next row.
   False: the row is refused, and `reason` says why. `objection`: why the caller knows it to be no indicator; may be null. */
bool csvsource_row(struct csvsource *reader, const struct csvrow *row, const char *objection,
                   struct generate_source *source) MUST_USE;

/* Is the column read? In the others only known words count, such as markings, whatever their code page. */
bool csvsource_reads(const struct csvsource *reader, size_t field);

/* Writes `reason` for a cell of the column `field`. Returns false. */
bool csvsource_refuse(struct csvsource *reader, size_t field, struct bytes cell, const char *why);

/* The place for the last refusal, with what is known about its cause. */
struct intake_place csvsource_place(const struct csvsource *reader, struct intake_place place);

enum csvsource_said { CSVSOURCE_NOTHING, CSVSOURCE_VALUES, CSVSOURCE_REFUSED };

/* The values of one cell. An address range, or a type such as "domain|ip", gives several. */
struct csvsource_values {
    struct reading list[READING_NETWORKS_MAX];
    size_t count;
};

/* Reads the value column number `index`. If the cell is refused, `reason` says why. */
enum csvsource_said csvsource_values(struct csvsource *reader, const struct csvrow *row, size_t index,
                                     struct csvsource_values *out) MUST_USE;

/* True if this value, from value column `index`, is only the host of a URL in another column of the row, or a parent domain of that
   host. Blocking such a value would block everybody else on a shared site. Always false for a column that the operator chose. */
bool csvsource_context(struct csvsource *reader, const struct csvrow *row, size_t index, struct observable value);

/* True if a row without any value is an error in this table: it is about people, or has just one column of values, which accepts
   every kind. If each kind has its own column, such a row is only left out. */
bool csvsource_needs_value(const struct csvsource *reader);

#endif
