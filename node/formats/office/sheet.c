#define _GNU_SOURCE /* memmem */
#include "node/formats/office/sheet.h"

#include "node/formats/office/xml.h"
#include "node/formats/text/link.h"
#include "node/formats/values/prose.h"

#include <ctype.h>
#include <stdckdint.h>
#include <stdlib.h>
#include <unistr.h>

#define FORMULA_BYTES 8192

/* The first column of cells that are merged over several rows. */
struct merge {
    uint32_t top, bottom;
    uint16_t column;
};

struct reading {
    struct sheet *sheet;
    struct sheet_book *book;
    struct buf content; /* of the string, cell or header under way */
    struct buf struck;  /* those of its runs that are struck through */
    bool taking, phonetic, striking;
    bool formula, valued; /* the cell has these */
    bool coding;          /* the formula's text is coming */
    struct buf code;
    char type[16];
    uint32_t row, column, style; /* of the cell under way; `column` counts from 1 */
    bool hidden;                 /* its row is */
    struct merge *merges;
    size_t merge_count, merge_capacity;
    size_t cells_max, columns_set;
    enum err err;
};

/* --- texts --- */

/* Appends a text without control characters but line ends and tabs, and with escapes such as _x000D_ undone. */
static void string_put(struct buf *out, struct bytes text) {
    for (size_t at = 0; at < text.size; at++) {
        uint8_t code[2], utf8[4] = {text.data[at]};
        int size = 1;
        if (text.data[at] == '_' && text.size - at >= 7 && text.data[at + 1] == 'x' && text.data[at + 6] == '_' &&
            hex_decode(code, 2, bytes_of(text.data + at + 2, 4)) && (code[0] & 0xf8) != 0xd8) {
            size = u8_uctomb(utf8, get_be16(code), sizeof utf8);
            at += 6;
        }
        if (utf8[0] < ' ' && utf8[0] != '\n' && utf8[0] != '\t') utf8[0] = ' ';
        for (int i = 0; i < size; i++) buf_put_u8(out, utf8[i]);
    }
}

static void on_text(void *context, struct bytes text) {
    struct reading *reading = context;
    if (reading->coding && reading->code.size < FORMULA_BYTES) buf_put(&reading->code, text);
    if (reading->taking && !reading->phonetic) buf_put(&reading->content, text);
    if (reading->taking && !reading->phonetic && reading->striking) buf_put(&reading->struck, text);
}

static void run_note(struct reading *reading, const char *name, const char **attributes) {
    if (xml_is(name, "r") || xml_is(name, "si") || xml_is(name, "c")) reading->striking = false;
    if (xml_is(name, "strike")) reading->striking = xml_switched_on(attributes);
}

/* Is all of the text under way struck through, or a value in it? */
static bool content_struck(const struct reading *reading) {
    return reading->struck.size > 0 &&
           (reading->struck.size == reading->content.size || prose_valued(bytes_of_buf(&reading->struck)));
}

static void content_end(struct reading *reading) {
    if (reading->content.failed || reading->struck.failed) reading->err = ERR_MEMORY;
    buf_clear(&reading->struck);
    buf_clear(&reading->content);
}

static void string_open(void *context, const char *name, const char **attributes) {
    struct reading *reading = context;
    run_note(reading, name, attributes);
    reading->taking = xml_is(name, "t");
    reading->phonetic |= xml_is(name, "rPh");
}

static void string_close(void *context, const char *name) {
    struct reading *reading = context;
    struct sheet_book *book = reading->book;
    reading->taking = false;
    reading->phonetic &= !xml_is(name, "rPh");
    if (!xml_is(name, "si")) return;
    string_put(&book->texts, bytes_of_buf(&reading->content));
    buf_put_u32(&book->ends, (uint32_t)book->texts.size);
    buf_put_u8(&book->struck, content_struck(reading));
    content_end(reading);
}

static enum err result_of(struct reading *reading, struct package *package, enum err err) {
    buf_free(&reading->content);
    buf_free(&reading->struck);
    buf_free(&reading->code);
    free(reading->merges);
    if (err != OK) return err;
    if (reading->err == ERR_CORRUPT)
        return package_fail(package, ERR_CORRUPT,
                            "this workbook is damaged (a cell has no place or text): open it, and save it again");
    if (reading->err == ERR_TOO_BIG) return package_fail(package, ERR_TOO_BIG, "a sheet has too many cells: save it as CSV");
    if (reading->err != OK || reading->book->ends.failed || reading->book->struck.failed)
        return package_fail(package, ERR_MEMORY, err_text(ERR_MEMORY));
    return package_text_result(package, &reading->book->texts);
}

enum err sheet_strings_read(struct sheet_book *book, struct package *package, const struct package_member *part) {
    struct reading reading = {.book = book};
    return result_of(&reading, package, xml_walk(package, part, (struct xml_walker){&reading, string_open, string_close, on_text}));
}

/* Where the shared string with this index begins. */
static uint32_t string_start(const struct sheet_book *book, size_t index) {
    return index == 0 ? 0 : get_be32(book->ends.data + 4 * (index - 1));
}

/* "&C&"Arial,Bold"&12TLP:RED" has codes for place, font, size and colour. */
static void header_read(struct reading *reading) {
    const struct bytes text = bytes_of_buf(&reading->content);
    SCOPED struct buf plain = {0}, lines = {0};
    for (size_t at = 0; at < text.size; at++) {
        const bool code = text.data[at] == '&' && at + 1 < text.size;
        const uint8_t c = text.data[at += code];
        if (!code || c == '&') {
            buf_put_u8(&plain, c);
        } else if (c == '"') {
            while (++at < text.size && text.data[at] != '"') continue;
        } else if (isdigit(c)) {
            while (at + 1 < text.size && isdigit(text.data[at + 1])) at++;
        } else if (c == 'K') {
            at += 6;
        } else if (!strchr("BIUESXYOH", c)) {
            buf_put_u8(&plain, '\n');
        }
    }
    string_put(&lines, bytes_of_buf(&plain));
    (void)textlabel_banner(&reading->sheet->label, bytes_of_buf(&lines));
    buf_put(&reading->book->banners, bytes_of_buf(&lines));
    buf_put_text(&reading->book->banners, "\n\n");
    if (plain.failed || lines.failed) reading->err = ERR_MEMORY;
    content_end(reading);
}

/* --- cells --- */

/* Reads "B12", and returns what follows it. A part that is absent stays as it is; one that is too large stays so. */
static const char *place_read(const char *text, uint32_t *row, uint32_t *column) {
    if (isalpha((uint8_t)*text)) *column = 0;
    for (; isalpha((uint8_t)*text); text++)
        if (*column <= SHEET_COLUMNS_MAX) *column = *column * 26 + (uint32_t)(toupper((uint8_t)*text) - 'A' + 1);
    if (isdigit((uint8_t)*text)) *row = 0;
    for (; isdigit((uint8_t)*text); text++)
        if (*row <= SHEET_ROWS_MAX) *row = *row * 10 + (uint32_t)(*text - '0');
    return text;
}

static void cell_add(struct reading *reading, struct sheet_cell cell) {
    struct sheet *sheet = reading->sheet;
    if (sheet->count >= reading->cells_max) reading->err = ERR_TOO_BIG;
    if (reading->err != OK) return;
    struct sheet_cell *cells = array_room(sheet->cells, sheet->count, &sheet->capacity, sizeof cell);
    if (!cells) {
        reading->err = ERR_MEMORY;
        return;
    }
    sheet->cells = cells;
    cells[sheet->count++] = cell;
}

/* Finds the text of the cell under way among the shared strings, or adds it to the book's texts. */
static void content_place(struct reading *reading, struct sheet_cell *cell) {
    struct sheet_book *book = reading->book;
    struct bytes content = bytes_of_buf(&reading->content);
    struct cell_format format = {0};
    if (reading->style < book->formats.size / sizeof format)
        memcpy(&format, book->formats.data + reading->style * sizeof format, sizeof format);
    cell->veiled = format.veils;
    cell->struck = format.strikes || content_struck(reading);
    cell->unknown = xml_is(reading->type, "e");
    cell->at = (uint32_t)book->texts.size;
    if (xml_is(reading->type, "s")) {
        uint32_t index = 0;
        bool large = false;
        for (size_t i = 0; i < content.size && !large; i++)
            large = isdigit(content.data[i]) && (ckd_mul(&index, index, 10) || ckd_add(&index, index, content.data[i] - '0'));
        if (large || index >= book->ends.size / 4) reading->err = ERR_CORRUPT;
        if (reading->err != OK) return;
        cell->struck |= book->struck.data[index];
        cell->at = string_start(book, index);
        cell->size = string_start(book, index + 1) - cell->at;
        return;
    }
    /* With its first character, the error "#N/A" would begin a comment. */
    if (xml_is(reading->type, "e") && content.data[0] == '#') content = bytes_of(content.data + 1, content.size - 1);
    if (xml_is(reading->type, "b"))
        buf_put_text(&book->texts, bytes_equal_text(content, "1") || bytes_equal_text(content, "true") ? "TRUE" : "FALSE");
    else if (!reading->type[0] || xml_is(reading->type, "n"))
        cell_number_put(&book->texts, content, format, book->from_1904);
    else
        string_put(&book->texts, content);
    cell->size = (uint32_t)book->texts.size - cell->at;
}

static void cell_end(struct reading *reading) {
    struct sheet_cell cell = {.row = reading->row, .column = (uint16_t)(reading->column - 1), .hidden = reading->hidden};
    if (reading->content.size > 0) content_place(reading, &cell);
    if (reading->formula && cell.size == 0 && !(reading->valued && xml_is(reading->type, "str"))) {
        reading->sheet->uncomputed++;
        cell.unknown = cell.veiled = true;
        cell.at = (uint32_t)reading->book->texts.size;
        buf_put_text(&reading->book->texts, SHEET_FORMULA);
        cell.size = (uint32_t)reading->book->texts.size - cell.at;
    }
    if (cell.size > 0 && (cell.row - 1 >= SHEET_ROWS_MAX || reading->column - 1 >= SHEET_COLUMNS_MAX)) reading->err = ERR_CORRUPT;
    if (cell.size > 0) cell_add(reading, cell);
    content_end(reading);
}

static bool hides(const char **attributes, const char *measure) {
    const char *size = xml_attribute(attributes, measure);
    return xml_flag(attributes, "hidden") || (size[0] && strtod(size, NULL) == 0);
}

static void columns_hide(struct reading *reading, const char **attributes) {
    const uint32_t last = xml_number(attributes, "max");
    for (uint32_t i = xml_number(attributes, "min"); i >= 1 && i <= last && i <= SHEET_COLUMNS_MAX && reading->err == OK; i++) {
        reading->sheet->hidden_columns[i - 1] = true;
        if (++reading->columns_set > 2 * SHEET_COLUMNS_MAX) reading->err = ERR_CORRUPT; /* the ranges may not overlap */
    }
}

static void merge_add(struct reading *reading, const char *range) {
    uint32_t top = 0, bottom = 0, left = 0, right = 0;
    range = place_read(range, &top, &left);
    if (*range == ':') (void)place_read(range + 1, &bottom, &right);
    if (bottom <= top || left - 1 >= SHEET_COLUMNS_MAX) return;
    struct merge *merges = array_room(reading->merges, reading->merge_count, &reading->merge_capacity, sizeof *merges);
    if (!merges) {
        reading->err = ERR_MEMORY;
        return;
    }
    reading->merges = merges;
    merges[reading->merge_count++] = (struct merge){top, bottom, (uint16_t)(left - 1)};
}

static bool is_header(const char *name) {
    const size_t size = strlen(name);
    return size > 6 && name[0] != 'h' && (xml_is(name + size - 6, "Header") || xml_is(name + size - 6, "Footer"));
}

/* HYPERLINK("https://a.example", "Open the invoice") */
static void formula_read(struct reading *reading) {
    static const char start[] = "HYPERLINK(\"";
    const struct bytes code = bytes_of_buf(&reading->code);
    const uint8_t *at = code.size > 0 ? memmem(code.data, code.size, start, strlen(start)) : NULL;
    const uint8_t *end = at ? memchr(at + strlen(start), '"', code.size - (size_t)(at - code.data) - strlen(start)) : NULL;
    struct buf *links = &reading->book->links;
    const size_t before = links->size;
    if (end) buf_put_text(links, LINK_BEHIND_TEXT);
    if (end &&
        link_resolve(links, bytes_of(NULL, 0), bytes_of(at + strlen(start), (size_t)(end - at) - strlen(start))) == LINK_WRITTEN)
        buf_put_text(links, "\n\n");
    else
        links->size = before;
    buf_clear(&reading->code);
}

static void on_open(void *context, const char *name, const char **attributes) {
    struct reading *reading = context;
    reading->taking = xml_is(name, "v") || xml_is(name, "t") || is_header(name);
    reading->phonetic |= xml_is(name, "rPh");
    reading->formula |= xml_is(name, "f");
    reading->coding = xml_is(name, "f");
    reading->valued |= xml_is(name, "v");
    run_note(reading, name, attributes);
    if (xml_is(name, "is") || xml_is(name, "c") || is_header(name)) content_end(reading);
    if (xml_is(name, "c")) {
        reading->column++;
        (void)place_read(xml_attribute(attributes, "r"), &reading->row, &reading->column);
        reading->style = xml_number(attributes, "s");
        reading->formula = reading->valued = false;
        strncpy(reading->type, xml_attribute(attributes, "t"), sizeof reading->type - 1);
    } else if (xml_is(name, "row")) {
        reading->row = xml_number(attributes, "r") > 0 ? xml_number(attributes, "r") : reading->row + 1;
        reading->column = 0;
        reading->hidden = hides(attributes, "ht");
    } else if (xml_is(name, "col") && hides(attributes, "width")) {
        columns_hide(reading, attributes);
    } else if (xml_is(name, "mergeCell")) {
        merge_add(reading, xml_attribute(attributes, "ref"));
    }
}

static void on_close(void *context, const char *name) {
    struct reading *reading = context;
    reading->taking = false;
    reading->phonetic &= !xml_is(name, "rPh");
    if (reading->coding) formula_read(reading);
    reading->coding = false;
    if (xml_is(name, "c")) cell_end(reading);
    if (is_header(name)) header_read(reading);
}

/* --- merged cells --- */

static int cell_compare(const void *first, const void *second) {
    const struct sheet_cell *a = first, *b = second;
    return a->row != b->row ? (a->row < b->row ? -1 : 1) : (int)a->column - (int)b->column;
}

/* The index of the first of the sheet's first `count` cells that is at this place or behind it. */
static size_t cell_find(const struct sheet *sheet, size_t count, uint32_t row, uint16_t column) {
    const struct sheet_cell wanted = {.row = row, .column = column};
    size_t low = 0;
    while (low < count) {
        const size_t middle = low + (count - low) / 2;
        if (cell_compare(&sheet->cells[middle], &wanted) < 0)
            low = middle + 1;
        else
            count = middle;
    }
    return low;
}

/* Repeats a merged cell in the rows below its first. What the file stores there is covered, and nobody sees it. */
static void merge_fill(struct reading *reading, struct merge merge, size_t count, size_t *work) {
    struct sheet *sheet = reading->sheet;
    size_t at = cell_find(sheet, count, merge.top, merge.column);
    if (at == count || sheet->cells[at].row != merge.top || sheet->cells[at].column != merge.column) return;
    struct sheet_cell cell = sheet->cells[at];
    while (reading->err == OK && (at = cell_find(sheet, count, cell.row + 1, 0)) < count && sheet->cells[at].row <= merge.bottom) {
        cell.row = sheet->cells[at].row;
        cell.hidden = sheet->cells[at].hidden;
        at = cell_find(sheet, count, cell.row, cell.column);
        if (at < count && cell_compare(&sheet->cells[at], &cell) == 0)
            sheet->cells[at] = cell;
        else
            cell_add(reading, cell);
        if (++*work > reading->cells_max) reading->err = ERR_TOO_BIG;
    }
}

static void cells_sort(struct sheet *sheet) {
    for (size_t i = 1; i < sheet->count; i++) {
        if (cell_compare(&sheet->cells[i - 1], &sheet->cells[i]) <= 0) continue;
        qsort(sheet->cells, sheet->count, sizeof *sheet->cells, cell_compare);
        return;
    }
}

enum err sheet_read(struct sheet *sheet, struct sheet_book *book, struct package *package, const struct package_member *part) {
    struct reading reading = {.sheet = sheet, .book = book, .cells_max = package_text_max(package) / sizeof *sheet->cells / 2};
    *sheet = (struct sheet){.cells = sheet->cells, .capacity = sheet->capacity};
    book->texts.size = string_start(book, book->ends.size / 4);
    const enum err err = xml_walk(package, part, (struct xml_walker){&reading, on_open, on_close, on_text});
    cells_sort(sheet);
    for (size_t i = 0, count = sheet->count, work = 0; i < reading.merge_count && err == OK; i++)
        merge_fill(&reading, reading.merges[i], count, &work);
    cells_sort(sheet);
    return result_of(&reading, package, err);
}
