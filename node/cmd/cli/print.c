#include "node/cmd/cli/print.h"

#include "node/base/log.h"
#include "node/cmd/cli/terminal.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define CELL_BYTES_MAX 4096
#define HEADING_WIDTH  12
#define COLUMNS_MAX    12

/* Counts UTF-8 characters: continuation bytes add no width. */
static size_t width_of(const char *text) {
    size_t width = 0;
    for (; *text; text++) width += (*text & 0xc0) != 0x80;
    return width;
}

static void cut(char *text, size_t most) {
    for (size_t width = 0; *text; text++) {
        width += (*text & 0xc0) != 0x80;
        if (width > most) break;
    }
    *text = 0;
}

struct column {
    char heading[64], *key;
    unsigned most; /* the most characters shown in a cell; 0: no limit */
    print_cell *cell;
    size_t width; /* the column's width; 0: it is empty in every row */
};

/* Parses the next column of a column list (print.h); false at the end. */
static bool column_next(struct column *out, const char **list) {
    const char *at = *list + strspn(*list, ", ");
    const size_t size = strcspn(at, ",");
    *list = at + size;
    *out = (struct column){0};
    snprintf(out->heading, sizeof out->heading, "%.*s", (int)size, at);
    char *last = strrchr(out->heading, ' '), *key;
    if (last && (out->most = (unsigned)strtoul(last + 1, NULL, 10)) > 0) *last = 0;
    if ((key = strstr(out->heading, ": ")) != NULL) *key = 0;
    out->key = key ? key + 2 : out->heading;
    return size > 0;
}

struct table {
    struct buf *out;
    struct bytes document;
    struct column columns[COLUMNS_MAX];
    size_t count, last;
    bool measured;
};

static void cell_read(char out[static CELL_BYTES_MAX], const struct table *table, const struct column *column, struct bytes row) {
    SCOPED struct buf text = {0};
    if (column->cell)
        column->cell(&text, row, table->document);
    else
        document_cell(&text, row, column->key);
    log_escape(out, CELL_BYTES_MAX, bytes_of_buf(&text));
    if (column->most > 0) cut(out, column->most);
}

static void row_end(const struct table *table, size_t column, const char *text) {
    size_t width = width_of(text);
    (text == table->columns[column].heading ? terminal_heading : terminal_cell)(table->out, text);
    if (column == table->last) {
        buf_put_u8(table->out, '\n');
        return;
    }
    for (; width < table->columns[column].width + 2; width++) buf_put_u8(table->out, ' ');
}

static void row_take(void *context, struct bytes row) {
    struct table *table = context;
    char text[CELL_BYTES_MAX];
    for (size_t i = 0; i < table->count; i++) {
        struct column *column = &table->columns[i];
        if (table->measured && column->width == 0) continue;
        cell_read(text, table, column, row);
        if (table->measured)
            row_end(table, i, *text ? text : "-");
        else if (width_of(text) > column->width)
            column->width = width_of(text);
    }
}

static void piped_row(void *context, struct bytes row) {
    const struct table *table = context;
    char text[CELL_BYTES_MAX];
    for (size_t i = 0; i < table->count; i++) {
        cell_read(text, table, &table->columns[i], row);
        buf_put_format(table->out, "%s%c", *text ? text : "-", i + 1 < table->count ? '\t' : '\n');
    }
}

size_t print_table(struct buf *out, struct bytes document, const char *array, const char *columns, const struct print_own *own) {
    struct table table = {.out = out, .document = document};
    struct column *column = table.columns;
    for (; table.count < COLUMNS_MAX && column_next(column, &columns); table.count++, column++)
        for (const struct print_own *made = own; made && made->heading; made++)
            if (strcmp(made->heading, column->heading) == 0) column->cell = made->cell;
    if (terminal_piped_list()) return document_each(document, array, piped_row, &table);
    size_t rows = document_each(document, array, row_take, &table);
    table.measured = true;
    for (size_t i = 0; i < table.count; i++) {
        column = &table.columns[i];
        if (column->width == 0) continue;
        table.last = i;
        if (column->width < strlen(column->heading)) column->width = strlen(column->heading);
    }
    for (size_t i = 0; rows > 0 && i < table.count; i++)
        if (table.columns[i].width > 0) row_end(&table, i, table.columns[i].heading);
    if (rows > 0) document_each(document, array, row_take, &table);
    return rows;
}

void print_text(struct buf *out, const char *heading, struct bytes text) {
    char safe[CELL_BYTES_MAX];
    log_escape(safe, sizeof safe, text);
    if (!*safe) return;
    terminal_heading(out, heading);
    buf_put_format(out, "%*s", strlen(heading) < HEADING_WIDTH ? (int)(HEADING_WIDTH - strlen(heading)) : 1, "");
    terminal_cell(out, safe);
    buf_put_u8(out, '\n');
}

void print_fact(struct buf *out, const char *heading, struct bytes document, const char *key) {
    SCOPED struct buf text = {0};
    document_cell(&text, document, key);
    if (text.size > 0) print_text(out, heading, bytes_of_buf(&text));
}

void print_facts(struct buf *out, struct bytes document, const char *facts) {
    struct column fact;
    while (column_next(&fact, &facts)) print_fact(out, fact.heading, document, fact.key);
}

static void item_put(void *context, struct bytes value) {
    struct pack_reader reader = pack_reader_of(value);
    char safe[CELL_BYTES_MAX];
    log_escape(safe, sizeof safe, pack_read_str(&reader));
    buf_put_format(context, "  * %s\n", safe);
}

void print_items(struct buf *out, struct bytes document, const char *array) { document_each(document, array, item_put, out); }

enum err print_list(struct buf *out, struct bytes document, const char *array, const char *columns, const struct print_own *own,
                    const char *none) {
    if (print_table(out, document, array, columns, own) == 0) buf_put_text(out, none);
    return buf_result(out);
}
