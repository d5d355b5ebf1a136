/* route_file: reads the files from which a routing table is filled. Pure.

   A *plain table* has an entry (values/route_scope.h) and a member in each row. It is read as every table is (row_reader.h), so it
   may be CSV, a workbook or JSON, with titles and further columns. Without a header, spaces may separate the two:

       192.0.2.0/24,uni-cert
       AT cert-at # the rest of the country

   An RIR's *delegation file* names countries, not members. Each of its networks and AS numbers goes to the members that the plain
   tables name for its country, so those are read first. */
#ifndef NODE_ROUTE_FILE_H
#define NODE_ROUTE_FILE_H

#include "node/base/fields.h"
#include "gossip/records/limits.h"
#include "node/formats/intake.h"
#include "node/formats/values/route_table.h"

#define ROUTE_FILE_MEMBERS_MAX LIMIT_GROUP_MEMBERS
#define ROUTE_FILE_ENTRIES_MAX 1000000
#define ROUTE_FILE_WORDS       "entry, member or none"

/* Zero-initialise; release `table` with route_table_free. */
struct route_file {
    struct bytes rows;          /* --rows */
    const char *const *columns; /* each --column NAME=WORD, with one of ROUTE_FILE_WORDS */
    size_t column_count;

    struct route_table table; /* a member is an index into `names` */
    char names[ROUTE_FILE_MEMBERS_MAX][FIELDS_NAME_BYTES_MAX + 1];
    size_t name_count;
    uint64_t foreign; /* records of delegation files whose country has no member */
    /* After ERR_SYNTAX: where (line 0: in an option), and the line's text with what is wrong. */
    struct intake_place place;
    char problem[INTAKE_REASON_BYTES];
};

bool route_file_is_registry(struct bytes text);
/* Adds the entries of either kind of file, and finishes the table. ERR_SYNTAX, ERR_MEMORY. */
enum err route_file_read(struct route_file *file, struct bytes text);

/* For route_rows.c, which reads the plain tables: */
enum err route_rows_read(struct route_file *file, struct bytes text);
enum err route_file_refuse(struct route_file *file, struct bytes line, const char *problem);
enum err route_file_add(struct route_file *file, struct route_table *table, const struct route_scope *scope, uint32_t member);

#endif
