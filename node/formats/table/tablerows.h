/* tablerows: iterates over a table's first rows, to learn its layout. Blank rows and comments are skipped. Pure. */
#ifndef NODE_TABLEROWS_H
#define NODE_TABLEROWS_H

#include "node/formats/text/csvrow.h"

struct tablerows {
    struct csvrow row; /* the current row */
    struct bytes text;
    bool last;       /* the text being split into rows extends to the end of the input: no further text will follow */
    bool comments;   /* the caller sets it: comments are rows too, without their sign */
    bool comment;    /* the current row is one */
    size_t at, next; /* offsets of the current row and of the next */
    uint64_t line;   /* line number of the current row, from 1 */
    size_t start;    /* byte offset of the table's first row in the text */
    uint64_t start_line;
    struct bytes names; /* the last comment without its comment sign, kept because it may name the columns */
    uint64_t names_line;
};

void tablerows_begin(struct tablerows *rows, struct bytes text, bool last, char delimiter);
void tablerows_end(struct tablerows *rows);
bool tablerows_next(struct tablerows *rows);

/* Moves the iterator to the row that begins at offset `at` and has this line number. */
void tablerows_from(struct tablerows *rows, size_t at, uint64_t line);

/* True if a comment begins here. A semicolon starts one only at the very start of a line, before a blank. */
bool tablerows_comment(struct bytes text, char delimiter);

/* A row that is not UTF-8 is read again so that the names of columns in it are known (encoding_legible). It must not be stored. */
void tablerows_legible(struct csvrow *row);

#endif
