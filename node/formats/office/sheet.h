/* sheet: the cells of one sheet of a workbook, as the file has them. Pure. */
#ifndef NODE_SHEET_H
#define NODE_SHEET_H

#include "node/formats/markings/textlabel.h"
#include "node/formats/office/cell_number.h"
#include "node/formats/office/package.h"

#define SHEET_COLUMNS_MAX 16384
#define SHEET_ROWS_MAX    1048576
#define SHEET_FORMULA     "=formula without a result"

/* What the sheets of a workbook share. */
struct sheet_book {
    struct buf texts;   /* the shared strings, and then the own texts of the sheet that was read last */
    struct buf ends;    /* a uint32_t for each shared string: where it ends in `texts` */
    struct buf struck;  /* a byte for each shared string: whether it is struck through */
    struct buf formats; /* a struct cell_format for each style of cells */
    struct buf links;   /* lines (LINK_BEHIND_TEXT) for the formulas HYPERLINK of all sheets so far */
    struct buf banners; /* lines for the headers and footers of all sheets so far */
    bool from_1904;
};

struct sheet_cell {
    uint32_t row, at, size; /* rows count from 1; the text is in the book's `texts`, and is never empty */
    uint16_t column;        /* from 0 */
    bool hidden;            /* its row is */
    bool veiled;            /* its format shows nothing */
    bool struck;            /* it is struck through */
    bool unknown;           /* it is a formula without a stored result, whose text is SHEET_FORMULA, or an error */
};

struct sheet {
    struct sheet_cell *cells; /* by row and column. A cell that is merged over several rows stands in each that has other cells */
    size_t count, capacity;
    bool hidden_columns[SHEET_COLUMNS_MAX];
    struct textlabel label; /* of the pages' headers and footers */
    uint64_t uncomputed;    /* formulas whose results the file does not have */
};

enum err sheet_strings_read(struct sheet_book *book, struct package *package, const struct package_member *part);

/* `sheet` is zeroed, or holds an earlier sheet of this book. The caller frees sheet->cells. */
enum err sheet_read(struct sheet *sheet, struct sheet_book *book, struct package *package, const struct package_member *part);

static inline struct bytes sheet_text(const struct sheet_book *book, const struct sheet_cell *cell) {
    return bytes_of(book->texts.data + cell->at, cell->size);
}

#endif
