#include "node/formats/office/markup.h"

#include "node/formats/office/xml.h"

struct reading {
    struct buf *out;
    struct buf aside;    /* the attributes, which would cut a sentence in two */
    unsigned paragraphs; /* that are open */
};

static bool is_paragraph(const char *name) { return xml_is(name, "p") || xml_is(name, "h") || xml_is(name, "si"); }

static void line_end(struct buf *out) {
    if (out->size > 0 && out->data[out->size - 1] != '\n') buf_put_u8(out, '\n');
}

static void aside_put(struct reading *reading, const char *text) {
    buf_put_text(&reading->aside, text);
    line_end(&reading->aside);
}

static void on_open(void *context, const char *name, const char **attributes) {
    static const char *const worded[] = {"descr", "href", "string-value", "UnicodeString", "string"};
    struct reading *reading = context;
    reading->paragraphs += is_paragraph(name);
    if (is_paragraph(name) || xml_is(name, "br") || xml_is(name, "line-break")) line_end(reading->out);
    if (xml_is(name, "s") || xml_is(name, "tab") || xml_is(name, "annotation") || xml_is(name, "note"))
        buf_put_u8(reading->out, ' ');
    if (!attributes[0]) return;
    for (size_t i = 0; i < countof(worded); i++) aside_put(reading, xml_attribute(attributes, worded[i]));
    if (xml_is(xml_attribute(attributes, "TargetMode"), "External")) aside_put(reading, xml_attribute(attributes, "Target"));
    if (xml_is(name, "sheet") || xml_is(name, "table") || xml_is(name, "cmAuthor") || xml_is(name, "author"))
        aside_put(reading, xml_attribute(attributes, "name"));
    if (xml_is(name, "s")) aside_put(reading, xml_attribute(attributes, "v")); /* a pivot table's copy of a cell */
}

static void on_close(void *context, const char *name) {
    struct reading *reading = context;
    reading->paragraphs -= is_paragraph(name);
    if (reading->paragraphs == 0 || is_paragraph(name) || xml_is(name, "creator")) line_end(reading->out);
}

static void on_text(void *context, struct bytes text) { buf_put(((struct reading *)context)->out, text); }

enum err markup_text(struct buf *out, struct package *package, const struct package_member *part, bool attributes) {
    struct reading reading = {.out = out};
    const enum err err = xml_walk(package, part, (struct xml_walker){&reading, on_open, on_close, on_text});
    line_end(out);
    if (attributes) buf_put(out, bytes_of_buf(&reading.aside));
    out->failed |= reading.aside.failed;
    buf_free(&reading.aside);
    return err == OK ? buf_result(out) : err;
}
