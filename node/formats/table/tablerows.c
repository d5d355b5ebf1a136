#include "node/formats/table/tablerows.h"

#include "node/base/fields.h"
#include "node/formats/markings/markline.h"
#include "node/formats/table/column.h"
#include "node/formats/text/encoding.h"

#include <string.h>

void tablerows_begin(struct tablerows *rows, struct bytes text, bool last, char delimiter) {
    csvrow_init(&rows->row, delimiter);
    rows->text = text;
    rows->last = last;
    rows->comments = rows->comment = false;
    rows->names = bytes_of(NULL, 0);
    rows->names_line = 0;
    tablerows_from(rows, 0, 1);
}

void tablerows_end(struct tablerows *rows) { csvrow_free(&rows->row); }

void tablerows_from(struct tablerows *rows, size_t at, uint64_t line) {
    rows->at = rows->next = rows->start = at;
    rows->line = rows->start_line = line;
    rows->row.lines = 0;
}

/* Does the text begin with a row that is nothing but a marking? A spreadsheet writes empty cells behind it. */
static bool marking_row(struct bytes text, char delimiter) {
    size_t cell = 0;
    while (cell < text.size && text.data[cell] != '\n' && text.data[cell] != (uint8_t)delimiter) cell++;
    for (size_t i = cell; i < text.size && text.data[i] != '\n'; i++)
        if (text.data[i] != (uint8_t)delimiter && text.data[i] != '\r') return false;
    return markline_of(bytes_of(text.data, cell)).size > 0;
}

bool tablerows_comment(struct bytes text, char delimiter) {
    if (text.size == 0) return false;
    if (marking_row(text, delimiter)) return true;
    return text.data[0] == '#' || (text.size > 1 && text.data[0] == ';' && text.data[1] == ' ');
}

/* Strips the comment sign from a header such as "# id,url" or "#fields<TAB>indicator". In "#,url" the sign itself is a column
   name. */
static struct bytes uncommented(struct bytes text) {
    static const char fields[] = "#fields\t";
    size_t size = sizeof fields - 1;
    if (text.size > size && memcmp(text.data, fields, size) == 0) return bytes_of(text.data + size, text.size - size);
    while (text.size > 0 && (text.data[0] == '#' || text.data[0] == ';' || text.data[0] == ' '))
        text = bytes_of(text.data + 1, text.size - 1);
    while (text.size > 0 && (text.data[text.size - 1] == '\r' || text.data[text.size - 1] == ' ')) text.size--;
    return text;
}

static size_t names_known(struct bytes line, void *row) {
    size_t known = 0;
    while (line.size > 0) known += column_of_name(fields_split(&line, ((struct csvrow *)row)->delimiter)).use != COLUMN_LEFT_OUT;
    return known;
}

void tablerows_legible(struct csvrow *row) {
    const struct bytes text = row->fault == CSVROW_GOOD ? encoding_legible(&row->utf8, row->text, names_known, row) : row->text;
    if (text.data != row->text.data) (void)csvrow_read(row, text, true);
}

bool tablerows_next(struct tablerows *rows) {
    for (;;) {
        rows->at = rows->next;
        rows->line += rows->row.lines;
        struct bytes rest = bytes_of(rows->text.data + rows->at, rows->text.size - rows->at);
        if (rest.size == 0) return false;
        rows->comment = tablerows_comment(rest, rows->row.delimiter);
        if (rows->comment) {
            const uint8_t *newline = memchr(rest.data, '\n', rest.size);
            size_t size = newline ? (size_t)(newline - rest.data) : rest.size;
            struct bytes names = uncommented(bytes_of(rest.data, size));
            if (names.size > 0) {
                rows->names = names;
                rows->names_line = rows->line;
            }
            rows->next = rows->at + size + (newline != NULL);
            if (rows->comments && names.size > 0 && csvrow_read(&rows->row, names, true) > 0) return true;
            rows->row.lines = 1;
            continue;
        }
        size_t size = csvrow_read(&rows->row, rest, rows->last);
        if (size == 0) return false;
        rows->next = rows->at + size;
        tablerows_legible(&rows->row);
        if (!csvrow_blank(&rows->row)) return true;
    }
}
