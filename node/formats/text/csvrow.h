/* csvrow: one row of a table, taken from a text: RFC 4180's quoting undone, fields told apart. Pure. */
#ifndef NODE_CSVROW_H
#define NODE_CSVROW_H

#include "crypto/bytes.h"

#define CSV_ROW_BYTES_MAX (64 * 1024)
#define CSV_COLUMNS_MAX   256

enum csvrow_fault {
    CSVROW_GOOD,
    CSVROW_TOO_LONG,
    CSVROW_TOO_MANY,
    CSVROW_BEHIND_QUOTE, /* text stands between a closing quote and the next field */
    CSVROW_OPEN_QUOTE    /* a quote that no later line closes as a field's end would */
};

struct csvrow {
    char delimiter;
    enum csvrow_fault fault;
    struct bytes text; /* of the row, its last line end left away */
    struct bytes fields[CSV_COLUMNS_MAX];
    size_t field_count;
    size_t lines;    /* that it takes: more than 1 where a quoted field has line ends in it */
    struct buf data; /* fields that had doubled quotes */
    struct buf utf8; /* the text, when tablerows_legible() made it */
};

void csvrow_init(struct csvrow *row, char delimiter);
void csvrow_free(struct csvrow *row);

/* Reads the row that `text` begins with, and returns how many bytes it takes, its line end included; 0: the end of the row is still to come, which
   it never is when this is the `last` of the input. A row with a fault takes one line. Views are into `text` and the row. */
size_t csvrow_read(struct csvrow *row, struct bytes text, bool last);

/* The row turns out to be none, although its quotes fit: it becomes its first line, with the fault OPEN_QUOTE. Returns the bytes that takes. */
size_t csvrow_first_line(struct csvrow *row);

/* The field, without blanks around it and the mark that guards spreadsheets (csvcell.h); empty beyond the last. */
struct bytes csvrow_field(const struct csvrow *row, size_t index);

/* Nothing stands in any of its fields. */
bool csvrow_blank(const struct csvrow *row);

#endif
