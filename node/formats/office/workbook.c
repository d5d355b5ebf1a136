#include "node/formats/office/workbook.h"

#include "node/formats/office/paragraphs.h"
#include "node/formats/office/sheet_rows.h"
#include "node/formats/office/xml.h"

#include <ctype.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#define TABS_MAX    1024
#define FORMATS_MAX 4096 /* Excel keeps about 250 of its users' own */
#define NAME_BYTES  128

struct tab {
    char name[NAME_BYTES], id[NAME_BYTES];
    const struct package_member *part;
    bool hidden;
    bool cellless; /* it has a chart or a dialog instead */
};

struct workbook {
    struct conversion *out;
    struct package *package;
    struct sheet_book book;
    struct sheet sheet;
    struct tab tabs[TABS_MAX];
    size_t tab_count; /* may exceed TABS_MAX, which is an error */
    const struct package_member *strings, *styles;
    struct {
        uint32_t id;
        struct cell_format format;
    } formats[FORMATS_MAX];
    size_t format_count;
    struct buf fonts; /* a byte for each: whether it strikes through */
    bool in_formats, in_cell_styles, in_fonts;
};

/* --- the parts that the sheets depend on --- */

static void book_open(void *context, const char *name, const char **attributes) {
    struct workbook *workbook = context;
    if (xml_is(name, "workbookPr")) workbook->book.from_1904 |= xml_flag(attributes, "date1904");
    if (!xml_is(name, "sheet") || workbook->tab_count++ >= TABS_MAX) return;
    struct tab *tab = &workbook->tabs[workbook->tab_count - 1];
    snprintf(tab->name, sizeof tab->name, "%s", xml_attribute(attributes, "name"));
    snprintf(tab->id, sizeof tab->id, "%s", xml_attribute(attributes, "id"));
    for (char *c = tab->name; *c; c++)
        if ((uint8_t)*c < ' ') *c = ' ';
    tab->hidden = xml_is(xml_attribute(attributes, "state"), "hidden") || xml_is(xml_attribute(attributes, "state"), "veryHidden");
}

static void relation_open(void *context, const char *name, const char **attributes) {
    struct workbook *workbook = context;
    const char *target = xml_attribute(attributes, "Target"), *type = strrchr(xml_attribute(attributes, "Type"), '/');
    char path[PACKAGE_NAME_BYTES];
    if (!xml_is(name, "Relationship") || !type) return;
    const size_t rooted = target[0] == '/' ? 1 : strncmp(target, "../", 3) == 0 ? 3 : 0;
    snprintf(path, sizeof path, "%s%s", rooted ? "" : "xl/", target + (strncmp(target, "./", 2) == 0 ? 2 : rooted));
    for (char *c = path; *c; c++) *c = (char)(*c == '\\' ? '/' : tolower((uint8_t)*c));
    const struct package_member *part = package_find(workbook->package, path);
    if (part && xml_is(type, "/sharedStrings")) workbook->strings = part;
    if (part && xml_is(type, "/styles")) workbook->styles = part;
    for (size_t i = 0; part && i < workbook->tab_count; i++) {
        if (!xml_is(workbook->tabs[i].id, xml_attribute(attributes, "Id"))) continue;
        workbook->tabs[i].part = part;
        workbook->tabs[i].cellless = !xml_is(type, "/worksheet");
    }
}

static void style_open(void *context, const char *name, const char **attributes) {
    struct workbook *workbook = context;
    const uint32_t id = xml_number(attributes, "numFmtId");
    workbook->in_formats |= xml_is(name, "numFmts");
    workbook->in_cell_styles |= xml_is(name, "cellXfs");
    workbook->in_fonts |= xml_is(name, "fonts");
    if (workbook->in_fonts && xml_is(name, "font")) buf_put_u8(&workbook->fonts, false);
    if (workbook->in_fonts && xml_is(name, "strike") && workbook->fonts.size > 0)
        workbook->fonts.data[workbook->fonts.size - 1] = xml_switched_on(attributes);
    if (xml_is(name, "numFmt") && workbook->in_formats && workbook->format_count < FORMATS_MAX) {
        workbook->formats[workbook->format_count].id = id;
        workbook->formats[workbook->format_count++].format = cell_format_of(xml_attribute(attributes, "formatCode"));
    }
    /* Excel has up to 65,490 styles. */
    if (!xml_is(name, "xf") || !workbook->in_cell_styles || workbook->book.formats.size > UINT16_MAX * sizeof(struct cell_format))
        return;
    struct cell_format format = cell_format_builtin(id);
    for (size_t i = 0; i < workbook->format_count; i++)
        if (workbook->formats[i].id == id) format = workbook->formats[i].format;
    const uint32_t font = xml_number(attributes, "fontId");
    format.strikes = font < workbook->fonts.size && workbook->fonts.data[font];
    buf_put_raw(&workbook->book.formats, &format, sizeof format);
}

static void style_close(void *context, const char *name) {
    struct workbook *workbook = context;
    workbook->in_formats &= !xml_is(name, "numFmts");
    workbook->in_fonts &= !xml_is(name, "fonts");
    workbook->in_cell_styles &= !xml_is(name, "cellXfs");
}

static enum err shared_read(struct workbook *workbook) {
    struct package *package = workbook->package;
    const struct package_member *main = package_find(package, WORKBOOK_PART);
    const struct package_member *relations = package_find(package, "xl/_rels/workbook.xml.rels");
    workbook->strings = package_find(package, "xl/sharedstrings.xml");
    workbook->styles = package_find(package, "xl/styles.xml");
    if (!main || !relations)
        return package_fail(package, ERR_CORRUPT, "this workbook is damaged: it does not say where its sheets are");
    enum err err = xml_walk(package, main, (struct xml_walker){.context = workbook, .open = book_open});
    if (err == OK && workbook->tab_count > TABS_MAX)
        return package_fail(package, ERR_TOO_BIG, "this workbook has more than 1,024 sheets: split it");
    if (err == OK) err = xml_walk(package, relations, (struct xml_walker){.context = workbook, .open = relation_open});
    if (err == OK && workbook->styles)
        err = xml_walk(package, workbook->styles, (struct xml_walker){workbook, style_open, style_close, NULL});
    if (err == OK) err = package_text_result(package, &workbook->book.formats);
    if (err == OK) err = package_text_result(package, &workbook->fonts);
    return err == OK && workbook->strings ? sheet_strings_read(&workbook->book, package, workbook->strings) : err;
}

/* --- the sheets --- */

static enum err tab_read(struct workbook *workbook, size_t index) {
    struct conversion *out = workbook->out;
    const struct tab *tab = &workbook->tabs[index];
    const struct sheet *sheet = &workbook->sheet;
    const bool tables = out->purpose == CONVERSION_TABLES;
    if (!tab->part) return package_fail(workbook->package, ERR_CORRUPT, "this workbook is damaged: one of its sheets is missing");
    const enum err err = sheet_read(&workbook->sheet, &workbook->book, workbook->package, tab->part);
    if (err != OK) return err;
    (void)textlabel_banner(&out->label, bytes_of_text(tab->name));
    textlabel_merge(&out->label, &sheet->label);
    left_out_add(&out->left, "formulas without a stored result; open the workbook, and save it again", sheet->uncomputed);
    if (sheet->count == 0 || tab->cellless) return OK;
    const bool hidden = tab->hidden && out->purpose != CONVERSION_SEARCH;
    if (hidden || (tables && workbook->tab_count > 1 && sheet_rows_only_text(sheet, &workbook->book))) {
        left_out_add(&out->left, hidden ? "hidden sheets" : "sheets that have only text", 1);
        sheet_rows_pass(out, sheet, &workbook->book);
        return OK;
    }
    if (tables) buf_put_format(&out->text, "\f%c%zu %s\n", WORKBOOK_SHEET, index + 1, tab->name);
    if (out->purpose == CONVERSION_REPORT) buf_put_format(&out->text, "\n%s:\n", tab->name);
    sheet_rows_put(out, sheet, &workbook->book);
    return package_text_result(workbook->package, &out->text);
}

/* Puts the lines about the whole workbook in front of its tables. */
static void remarks_put(struct conversion *out) {
    SCOPED struct buf head = {0};
    buf_put_format(&head, "%s\f%c0 ", WORKBOOK_BEGIN, WORKBOOK_LABEL);
    textlabel_put(&head, &out->label);
    buf_put_u8(&head, '\n');
    for (size_t i = 0; i < out->left.count; i++)
        buf_put_format(&head, "\f%c%" PRIu64 " %s\n", WORKBOOK_LEFT_OUT, out->left.list[i].count, out->left.list[i].reason);
    out->left.count = 0;
    if (head.failed) out->text.failed = out->text.memory_failed = true;
    if (!head.failed && buf_grow(&out->text, head.size)) {
        memmove(out->text.data + head.size, out->text.data, out->text.size - head.size);
        memcpy(out->text.data, head.data, head.size);
    }
}

enum err workbook_read(struct conversion *out, struct package *package) {
    struct workbook *workbook = calloc(1, sizeof *workbook);
    if (!workbook) return package_fail(package, ERR_MEMORY, err_text(ERR_MEMORY));
    workbook->out = out;
    workbook->package = package;
    out->text.size_max = workbook->book.texts.size_max = package_text_max(package);
    enum err err = shared_read(workbook);
    for (size_t i = 0; err == OK && i < workbook->tab_count; i++) err = tab_read(workbook, i);
    if (out->purpose != CONVERSION_TABLES) buf_put(&out->text, bytes_of_buf(&workbook->book.links));
    if (out->purpose == CONVERSION_SEARCH) buf_put(&out->text, bytes_of_buf(&workbook->book.banners));
    out->text.failed |= workbook->book.links.failed || workbook->book.banners.failed;
    if (err == OK) err = paragraphs_others(out, package);
    if (out->purpose == CONVERSION_TABLES) remarks_put(out);
    conversion_label_put(out);
    buf_free(&workbook->book.texts);
    buf_free(&workbook->book.ends);
    buf_free(&workbook->book.struck);
    buf_free(&workbook->book.links);
    buf_free(&workbook->book.banners);
    buf_free(&workbook->fonts);
    buf_free(&workbook->book.formats);
    free(workbook->sheet.cells);
    free(workbook);
    return err == OK ? package_text_result(package, &out->text) : err;
}
