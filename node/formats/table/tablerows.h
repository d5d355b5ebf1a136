/* tablerows: the rows of a table's begin, one after the other, to learn from: blank ones and comments are passed over. Pure. */
#ifndef NODE_TABLEROWS_H
#define NODE_TABLEROWS_H

#include "node/formats/text/csvrow.h"

struct tablerows {
    struct csvrow row; /* the one under way */
    struct bytes text;
    bool last;       /* the text ends where the input does */
    size_t at, next; /* where the row stands, and what follows it */
    uint64_t line;   /* from 1 */
    size_t start;    /* of the first row */
    uint64_t start_line;
    struct bytes names; /* the last comment, without its mark: it may name the columns */
    uint64_t names_line;
};

void tablerows_begin(struct tablerows *rows, struct bytes text, bool last, char delimiter);
void tablerows_end(struct tablerows *rows);
bool tablerows_next(struct tablerows *rows);

/* Goes on at a place where a row begins. */
void tablerows_from(struct tablerows *rows, size_t at, uint64_t line);

/* Does a comment begin here? One with a semicolon is known by its place: nothing stands in front of it. */
bool tablerows_comment(struct bytes text, char delimiter);

#endif
