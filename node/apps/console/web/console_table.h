/* console_table: how the console reads a table, and how its user corrects that.

   Fields: name (of the file, which may have a label, and decides among layouts); layout (by its name; "": the header decides);
   columns ("2=domain,3=none", as --column); rows (as --rows). Response, if the input is one table: {table: {columns: [{name, kind,
   filled}...], named (it has a header), refused, layout (that was used), layouts: [name...], kinds: [word...], file (a layout that
   reads it so)}}. */
#ifndef NODE_CONSOLE_TABLE_H
#define NODE_CONSOLE_TABLE_H

#include "node/formats/json/json_out.h"
#include "node/formats/table/layouts.h"
#include "node/apps/console/web/console.h"

/* Zero-initialise it. */
struct console_table {
    struct buf json; /* of the first table */
    size_t tables;
};
void console_table_free(struct console_table *table);

/* Reads the fields into `choices`, which have the node's layouts. Returns what is wrong, or null. */
const char *console_table_choose(struct column_choices *choices, const struct console_ask *ask) MUST_USE;
/* For intake_options.layout. */
void console_table_note(struct console_table *table, const struct column_choices *choices, const struct table *read);
void console_table_put(struct json_out *json, const struct console_table *table);

#endif
