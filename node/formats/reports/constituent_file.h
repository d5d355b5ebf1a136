/* constituent_file: reads a spreadsheet of constituents by the common reader of tables (row_reader.h). The header says what each
   column holds. Rows with the same name are one constituent, so a sheet may have a row for each network. Each cell is checked as
   formats/affected/constituent.h does, so that one run names all bad ones. Pure. */
#ifndef NODE_CONSTITUENT_FILE_H
#define NODE_CONSTITUENT_FILE_H

#include "node/base/hashtable.h"
#include "node/formats/row_reader.h"

#define CONSTITUENT_FILE_WORDS "name, networks, netmask, range_end, asns, domains, sector, contact, language or none"

enum constituent_field {
    FIELD_NAME,
    FIELD_NETWORKS,
    FIELD_ASNS,
    FIELD_DOMAINS,
    FIELD_SECTOR,
    FIELD_CONTACT,
    FIELD_LANGUAGE,
    FIELD_COUNT
};

struct constituent_cells {
    struct buf fields[FIELD_COUNT];
    struct intake_place place; /* of its first row */
    uint64_t contacts;         /* a hash of those of its first row that has some */
    uint64_t unread;           /* a hash of the unread cells of its first row that has some */
    bool unreached;            /* one of its rows has no contact */
    bool varies;               /* its rows differ in unread cells, such as a state */
    bool joined;               /* its rows have different contacts, so these may be two organisations of one name */
};

/* Zero-initialise what the caller does not set. */
struct constituent_file {
    const struct column_choices *choices;
    const char *const *columns; /* each NAME=WORD */
    size_t column_count;

    struct constituent_cells *rows;
    size_t count, capacity;
    struct hashtable places; /* of the rows, by name */
    struct buf unread;       /* the names of the other columns, with ", " between */
    struct buf notes;        /* what else was not read, a line each */
    struct buf problems;     /* the first of them, a line each, such as "line 7: ..." */
    size_t problem_count;
};

/* ERR_SYNTAX: `problems` says why. Release the file in any case. */
enum err constituent_file_read(struct constituent_file *file, struct intake_input input);
void constituent_file_free(struct constituent_file *file);

#endif
