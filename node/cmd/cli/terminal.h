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
/* Appends a whole cell of a table. A label, or a word that tells of a good or bad state, gets its colour. */
void terminal_cell(struct buf *out, const char *text);
/* Appends a document that has no layout of its own. ERR_FORMAT. */
enum err terminal_document(struct buf *out, struct bytes document) MUST_USE;

/* Declares that the lines with tabs that the command prints from now on are rows of one table. `columns` has each heading with the
   width of its column: "cursor 8, author 20, object". A longer cell is not cut. */
void terminal_table(const char *columns);
#define TERMINAL_OBJECTS "cursor 7, author 20, label 16, object" /* the lines of answer_line */
/* Appends whole lines as that table shows them, the first row under the headings. False: there is no table. */
bool terminal_rows(struct buf *out, struct bytes lines);

#endif
