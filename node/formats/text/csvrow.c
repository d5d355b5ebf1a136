#include "node/formats/text/csvrow.h"

#include "node/formats/text/blanks.h"
#include "node/formats/text/csvcell.h"

void csvrow_init(struct csvrow *row, char delimiter) {
    row->delimiter = delimiter;
    row->fault = CSVROW_GOOD;
    row->text = bytes_of(NULL, 0);
    row->field_count = row->lines = 0;
    buf_init(&row->data, CSV_ROW_BYTES_MAX);
    buf_init(&row->utf8, 0);
}

void csvrow_free(struct csvrow *row) {
    buf_free(&row->data);
    buf_free(&row->utf8);
}

/* The line that begins at `at`; its line end, or the text's. */
static size_t line_end(struct bytes text, size_t at) {
    const uint8_t *newline = at < text.size ? memchr(text.data + at, '\n', text.size - at) : NULL;
    return newline ? (size_t)(newline - text.data) : text.size;
}

static size_t fail(struct csvrow *row, struct bytes text, enum csvrow_fault fault) {
    size_t end = line_end(text, 0);
    row->fault = fault;
    row->lines = 1;
    row->text = bytes_of(text.data, end);
    return end < text.size ? end + 1 : end;
}

/* A field without its quotes, of which some are doubled. The row's own memory was reserved: views into it stay. */
static struct bytes undoubled(struct csvrow *row, struct bytes quoted) {
    size_t start = row->data.size;
    for (size_t i = 0; i < quoted.size; i++) {
        buf_put_u8(&row->data, quoted.data[i]);
        i += quoted.data[i] == '"';
    }
    return bytes_of(row->data.data + start, row->data.size - start);
}

enum quoted { QUOTED_WHOLE, QUOTED_OPEN, QUOTED_FAULT };

/* The field whose quote opens at *at. *at moves behind its closing quote and the blanks there. */
static enum quoted quoted_read(struct csvrow *row, struct bytes text, size_t *at) {
    size_t first = *at + 1, from = first;
    bool doubled = false;
    for (;;) {
        const uint8_t *quote = from < text.size ? memchr(text.data + from, '"', text.size - from) : NULL;
        if (!quote) return QUOTED_OPEN;
        size_t close = (size_t)(quote - text.data);
        if (close + 1 < text.size && text.data[close + 1] == '"') {
            doubled = true;
            from = close + 2;
            continue;
        }
        struct bytes field = bytes_of(text.data + first, close - first);
        if (doubled && (field.size > CSV_ROW_BYTES_MAX || !buf_reserve(&row->data, CSV_ROW_BYTES_MAX - row->data.size)))
            return QUOTED_FAULT;
        row->fields[row->field_count] = doubled ? undoubled(row, field) : field;
        *at = close + 1;
        while (*at < text.size && (text.data[*at] == ' ' || text.data[*at] == '\r')) ++*at;
        return QUOTED_WHOLE;
    }
}

/* On a later line, a quote right behind a delimiter opens a field for whoever wrote it: the one that seems to end here was never closed. */
static bool opens_field(const struct csvrow *row) {
    struct bytes field = row->fields[row->field_count];
    return field.size > 0 && field.data[field.size - 1] == (uint8_t)row->delimiter;
}

size_t csvrow_read(struct csvrow *row, struct bytes text, bool last) {
    size_t end = line_end(text, 0), at = 0;
    row->field_count = 0;
    row->fault = CSVROW_GOOD;
    row->lines = 1;
    buf_clear(&row->data);
    if (end == text.size && !last) return 0;
    for (;; at++) { /* over the delimiter */
        if (row->field_count == CSV_COLUMNS_MAX) return fail(row, text, CSVROW_TOO_MANY);
        size_t start = at;
        while (at < end && text.data[at] == ' ') at++;
        if (at < end && text.data[at] == '"') {
            enum quoted quoted = quoted_read(row, text, &at);
            if (quoted == QUOTED_OPEN && !last && text.size < CSV_ROW_BYTES_MAX) return 0;
            if (quoted != QUOTED_WHOLE) return fail(row, text, CSVROW_OPEN_QUOTE);
            size_t lines = 0;
            for (; end < at; end = line_end(text, end + 1)) lines++;
            row->lines += lines;
            if (lines > 0 && end == text.size && !last) return 0;
            if (lines > 0 && opens_field(row)) return fail(row, text, CSVROW_OPEN_QUOTE);
            if (at < end && text.data[at] != (uint8_t)row->delimiter)
                return fail(row, text, row->lines > 1 ? CSVROW_OPEN_QUOTE : CSVROW_BEHIND_QUOTE);
        } else {
            while (at < end && text.data[at] != (uint8_t)row->delimiter) at++;
            row->fields[row->field_count] = bytes_of(text.data + start, at - start);
        }
        row->field_count++;
        if (at >= end) break;
    }
    if (end > CSV_ROW_BYTES_MAX) return fail(row, text, CSVROW_TOO_LONG);
    row->text = bytes_of(text.data, end);
    return end < text.size ? end + 1 : end;
}

size_t csvrow_first_line(struct csvrow *row) {
    size_t end = line_end(row->text, 0);
    row->fault = CSVROW_OPEN_QUOTE;
    row->lines = 1;
    row->text.size = end;
    return end + 1;
}

struct bytes csvrow_field(const struct csvrow *row, size_t index) {
    if (index >= row->field_count) return bytes_of(NULL, 0);
    struct bytes field = blanks_off(row->fields[index]);
    if (field.size > 0 && field.data[0] == '\'') field = blanks_off(csvcell_unguard(field));
    return field.size == 0 ? bytes_of(NULL, 0) : field;
}

bool csvrow_blank(const struct csvrow *row) {
    for (size_t i = 0; i < row->field_count; i++)
        if (csvrow_field(row, i).size > 0) return false;
    return row->fault == CSVROW_GOOD;
}
