/* terminal: what a person at a terminal sees beyond the text that a pipe or a file gets: headings over tab-separated lines, words
   in place of JSON keys, and colour. Colour also needs $TERM to be set and not "dumb", and $NO_COLOR to be unset or empty.

   Into a pipe or a file, the table of `comity NOUN list` has one form: a line for each row, tabs between the cells, and no
   headings. Its other lines, such as "There is no group", go to standard error. With --json nothing here changes a byte. */
#ifndef NODE_TERMINAL_H
#define NODE_TERMINAL_H

#include "crypto/bytes.h"

/* Looks at standard output and the environment. Called once for each command, before it prints. */
void terminal_begin(bool json);
bool terminal_present(void);
/* Tells which verb runs; null: the command has none. */
void terminal_verb(const char *verb);
/* Is the table that the caller prints now a list for a script, with tabs and without headings? */
bool terminal_piped_list(void);

/* Appends a heading, in bold. */
void terminal_heading(struct buf *out, const char *text);
/* Appends one cell of a table. If its whole text is a TLP label, or a word for a good or bad state, it is coloured. */
void terminal_cell(struct buf *out, const char *text);
/* Appends a document from the node (a map of keys and values) in a generic format, for commands that have no layout of their own
   for it. ERR_FORMAT: the document is malformed. */
enum err terminal_document(struct buf *out, struct bytes document);

/* Declares that the lines with tabs that the command prints from now on are rows of one table. `columns` has each heading with the
   width of its column: "cursor 8, author 20, object". A longer cell is not cut. */
void terminal_table(const char *columns);
/* headings and column widths, for terminal_table, of a listing of objects printed by answer_line */
#define TERMINAL_OBJECTS "cursor 7, author 20, label 16, object"
/* Appends tab-separated lines as aligned rows of the table that terminal_table declared, with the headings before the first row.
   Of a piped list, appends the rows as they are, and the other lines to `remarks`. Returns false if there is neither. */
bool terminal_rows(struct buf *out, struct buf *remarks, struct bytes lines);

#endif
