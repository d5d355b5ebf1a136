/* terminal: what a person at a terminal sees beyond the text that a pipe or a file gets: headings over tab-separated lines, words
   in place of JSON keys, and colour. Without a terminal, and with --json, nothing here changes a byte. Colour also needs $TERM to
   be set and not "dumb", and $NO_COLOR to be unset or empty. */
#ifndef NODE_TERMINAL_H
#define NODE_TERMINAL_H

#include "crypto/bytes.h"

/* Looks at standard output and the environment. Called once for each command, before it prints. */
void terminal_begin(bool json);
bool terminal_present(void);

/* Appends a heading, in bold. */
void terminal_heading(struct buf *out, const char *text);
/* Appends one cell of a table. If its whole text is a TLP label, or a word for a good or bad state, it is coloured. */
void terminal_cell(struct buf *out, const char *text);
/* Appends a document from the node (a map of keys and values) in a generic format, for commands that have no layout of their own
   for it. ERR_FORMAT: the document is malformed. */
enum err terminal_document(struct buf *out, struct bytes document) MUST_USE;

/* Declares that the lines with tabs that the command prints from now on are rows of one table. `columns` has each heading with the
   width of its column: "cursor 8, author 20, object". A longer cell is not cut. */
void terminal_table(const char *columns);
/* headings and column widths, for terminal_table, of a listing of objects printed by answer_line */
#define TERMINAL_OBJECTS "cursor 7, author 20, label 16, object"
/* Appends tab-separated lines as aligned rows of the table that terminal_table declared, with the headings before the first row.
   Returns false if there is no such table. */
bool terminal_rows(struct buf *out, struct bytes lines);

#endif
