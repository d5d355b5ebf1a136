/* cell_number: a workbook's number as text. Its format decides whether it is a date, and whether zeros lead it. Pure. */
#ifndef NODE_CELL_NUMBER_H
#define NODE_CELL_NUMBER_H

#include "crypto/bytes.h"

struct cell_format {
    enum { CELL_GENERAL, CELL_DATE, CELL_TIME, CELL_PERCENT } kind;
    uint8_t digits; /* a whole number is filled up to so many, as telephone numbers are */
    bool plus;      /* and has a plus sign in front */
    bool veils;     /* the format ";;;" shows nothing of any content */
    bool strikes;   /* the font of the style that has this format strikes text through */
};

/* The format with this number, which the standard defines; or with this code, such as "dd.mm.yyyy". */
struct cell_format cell_format_builtin(uint32_t id);
struct cell_format cell_format_of(const char *code);

/* Appends the number that a cell stores as `stored`: a date as 1980-03-24, with its time if it has one. `from_1904`: the workbook
   counts its days from 1904, not from 1900. */
void cell_number_put(struct buf *out, struct bytes stored, struct cell_format format, bool from_1904);

#endif
