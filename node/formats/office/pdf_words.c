#include "node/formats/office/pdf_words.h"

#include <math.h>
#include <stdlib.h>

#define NUMBERS_BYTES 160
#define GAP_MIN       0.1 /* of the letters' height: a smaller gap is a change of font inside a word */

enum field { LEVEL, PAGE, FLOW, BLOCK, LINE, WORD, LEFT, TOP, WIDTH, HEIGHT, CONFIDENCE, FIELD_COUNT };
static constexpr double LEVEL_LINE = 4;
static constexpr double LEVEL_WORD = 5;

/* Reads the numbers of a row, and returns the text behind them. */
static struct bytes row_read(double fields[static FIELD_COUNT], struct bytes row) {
    char numbers[NUMBERS_BYTES] = "", *at = numbers;
    if (row.size > 0) memcpy(numbers, row.data, row.size < sizeof numbers ? row.size : sizeof numbers - 1);
    for (size_t i = 0; i < FIELD_COUNT; i++) fields[i] = strtod(at, &at);
    const size_t size = (size_t)(at - numbers) + (*at == '\t');
    return bytes_of(row.data + size, row.size - size);
}

void pdf_words_text(struct buf *out, struct bytes table) {
    double fields[FIELD_COUNT], right = 0, bottom = 0;
    bool open = false; /* a line has begun */
    for (size_t at = 0, size; at < table.size; at += size + 1) {
        const uint8_t *newline = memchr(table.data + at, '\n', table.size - at);
        size = newline ? (size_t)(newline - table.data) - at : table.size - at;
        const struct bytes word = row_read(fields, bytes_of(table.data + at, size));
        if (fields[LEVEL] != LEVEL_WORD) {
            if (open) buf_put_text(out, fields[LEVEL] == LEVEL_LINE ? "\n" : "\n\n");
            open = false;
            continue;
        }
        /* A raised word is a footnote's number. */
        const bool joined = fabs(fields[LEFT] - right) < GAP_MIN * fields[HEIGHT] &&
                            fabs(fields[TOP] + fields[HEIGHT] - bottom) < 2 * GAP_MIN * fields[HEIGHT];
        if (open && !joined) buf_put_u8(out, ' ');
        buf_put(out, word);
        right = fields[LEFT] + fields[WIDTH];
        bottom = fields[TOP] + fields[HEIGHT];
        open = true;
    }
    if (open) buf_put_u8(out, '\n');
}
