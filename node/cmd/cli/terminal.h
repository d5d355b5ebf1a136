/* terminal: the one renderer of what commands print. A person at a terminal gets lines and tables that fit its width (screen.h),
   hints for the node that was asked (hint.h), words in place of JSON keys, and colour. Colour also needs $TERM to be set and not
   "dumb", and $NO_COLOR to be unset or empty.

   Into a pipe or a file, the table of `comity NOUN list` has one form: a line for each row, tabs between the cells, and no
   headings. Its other lines, such as "There is no group", go to standard error. With --json nothing here changes a byte. */
#ifndef NODE_TERMINAL_H
#define NODE_TERMINAL_H

#include "node/cmd/cli/screen.h"

#include <stdio.h>

/* Looks at standard output and the environment. Called once for each command, before it prints. */
void terminal_begin(bool json);
bool terminal_present(void);
/* The columns of the stream's terminal; 0: it is none, or does not say. */
size_t terminal_width(FILE *stream);
/* Tells which verb runs; null: the command has none. */
void terminal_verb(const char *verb);
/* Is the table that the caller prints now a list for a script, with tabs and without headings? */
bool terminal_piped_list(void);

/* The command prints a page for people, so its hints are for its node in a pipe too. Call before the page is made. */
void terminal_page(void);
/* It prints a file's content, which may be copied from the screen. No line of it is broken or changed. */
void terminal_data(void);
/* What `text` has from `start` on was written by somebody else, and is shown as it is. */
void terminal_foreign(struct buf *text, size_t start);

/* Appends a heading, in bold. */
void terminal_heading(struct buf *out, const char *text);
/* Appends one cell of a table. If its whole text is a TLP label, or a word for a good or bad state, it is coloured. */
void terminal_cell(struct buf *out, const char *text);
/* Appends a document from the node (a map of keys and values) in a generic format, for commands that have no layout of their own
   for it. ERR_FORMAT: the document is malformed. */
enum err terminal_document(struct buf *out, struct bytes document);

struct terminal_columns {
    struct bytes headings[SCREEN_COLUMNS_MAX];
    size_t widths[SCREEN_COLUMNS_MAX]; /* 0: the column is left out */
    size_t count;
};
/* Appends a row, or with null `cells` the headings. The cells for which the terminal has no room stand below it. */
void terminal_row(struct buf *out, const struct terminal_columns *columns, const struct bytes *cells);

/* Declares that the lines with tabs that the command prints from now on are rows of one table. `columns` has each heading with the
   width of its column: "cursor 8, author 20, object". A longer cell is not cut. */
void terminal_table(const char *columns);
/* headings and column widths, for terminal_table, of a listing of objects printed by answer_line */
#define TERMINAL_OBJECTS "cursor 7, author 20, label 16, object"

/* Appends lines as standard output is to have them. Of a piped list, the lines that are no rows go to `remarks`. False: they stay
   as they are, and nothing was appended. */
bool terminal_render(struct buf *out, struct buf *remarks, struct bytes lines);
/* Writes lines for a person to standard error. */
void terminal_say(struct bytes lines);

#endif
