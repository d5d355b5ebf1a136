#include "node/formats/office/paragraphs.h"

#include "node/formats/office/xml.h"
#include "node/formats/text/link.h"
#include "node/formats/values/prose.h"
#include "node/formats/values/unwrap.h"

#include <stdio.h>
#include <stdlib.h>
#include <strings.h>

#define STYLES_MAX  1024
#define STYLE_BYTES 64
#define BASED_MAX   16 /* styles that are based on one another */
#define BASE_BYTES  2048

/* What a style or a run may do to text. */
enum look { LOOK_HIDDEN = 1, LOOK_STRUCK = 2, LOOK_RAISED = 4 };

struct style {
    char id[STYLE_BYTES], based_on[STYLE_BYTES];
    unsigned on, off; /* bits of enum look */
};

/* How much of a part a person sees. */
enum sight { SIGHT_BODY, SIGHT_BANNER /* a header or footer */, SIGHT_PROPERTIES };

struct reading {
    struct conversion *out;
    enum sight sight;
    struct buf shown, unseen; /* of the paragraph under way */
    unsigned taking;          /* open elements whose content is text */
    unsigned gone;            /* open elements whose text is deleted, or is a field's code */
    unsigned skipping;        /* open elements that repeat their text, or have former formats */
    bool in_run;
    unsigned run_looks, paragraph_looks; /* bits of enum look */
    struct buf code;                     /* of the field under way */
    bool coding, basing;                 /* its text is coming; that of the property HyperlinkBase is */
    char base[BASE_BYTES];               /* for relative links */
    bool bare;                           /* inside a comment of a workbook, whose text may stand in no run */
    struct style *styles;
    size_t style_count, style_capacity;
};

static bool among(const char *name, const char *const *names) {
    while (*names && !xml_is(name, *names)) names++;
    return *names != NULL;
}

static const char *const texts[] = {"t", "delText", "instrText", "delInstrText", NULL};
static const char *const gones[] = {"del", "moveFrom", "instrText", "delText", "delInstrText", NULL};
static const char *const skipped[] = {"Fallback", "rPrChange", "pPrChange", "rPh", "tabs", NULL};

/* --- styles --- */

/* The look that this element turns on or off. */
static unsigned look_of(const char *name, const char **attributes, bool *on) {
    const bool aligns = xml_is(name, "vertAlign");
    *on = aligns ? xml_is(xml_attribute(attributes, "val"), "superscript") : xml_switched_on(attributes);
    return aligns                                                       ? LOOK_RAISED
           : xml_is(name, "vanish")                                     ? LOOK_HIDDEN
           : xml_is(name, "strike") || (xml_is(name, "dstrike") && *on) ? LOOK_STRUCK
                                                                        : 0;
}

static void style_open(void *context, const char *name, const char **attributes) {
    struct reading *reading = context;
    if (xml_is(name, "style") && reading->style_count < STYLES_MAX) {
        struct style *styles = array_room(reading->styles, reading->style_count, &reading->style_capacity, sizeof *styles);
        reading->out->text.failed |= !styles;
        if (!styles) return;
        reading->styles = styles;
        styles[reading->style_count] = (struct style){0};
        snprintf(styles[reading->style_count++].id, STYLE_BYTES, "%s", xml_attribute(attributes, "styleId"));
    }
    if (reading->style_count == 0 || reading->style_count == STYLES_MAX) return;
    struct style *style = &reading->styles[reading->style_count - 1];
    bool on;
    const unsigned look = look_of(name, attributes, &on);
    *(on ? &style->on : &style->off) |= look;
    if (xml_is(name, "basedOn")) snprintf(style->based_on, STYLE_BYTES, "%s", xml_attribute(attributes, "val"));
}

/* The looks of a style, with those that it inherits. */
static unsigned style_looks(const struct reading *reading, const char *id) {
    unsigned on = 0, off = 0;
    for (size_t depth = 0; depth < BASED_MAX && id[0]; depth++) {
        size_t at = 0;
        while (at < reading->style_count && !xml_is(reading->styles[at].id, id)) at++;
        if (at == reading->style_count) break;
        on |= reading->styles[at].on & ~off;
        off |= reading->styles[at].off;
        id = reading->styles[at].based_on;
    }
    return on;
}

/* --- a part --- */

static void line_put(struct conversion *out, struct bytes text) {
    if (text.size == 0) return;
    buf_put(&out->text, text);
    if (out->purpose == CONVERSION_REPORT) buf_put_u8(&out->text, UNWRAP_END);
    buf_put_u8(&out->text, '\n');
}

static void link_put(struct reading *reading, struct bytes target) {
    struct conversion *out = reading->out;
    const size_t start = out->text.size;
    if (out->purpose == CONVERSION_TABLES) return;
    buf_put_text(&out->text, LINK_BEHIND_TEXT);
    const enum link_said said = link_resolve(&out->text, bytes_of_text(reading->base), target);
    buf_put_text(&out->text, out->purpose == CONVERSION_REPORT ? "\f\n" : "\n");
    if (said != LINK_WRITTEN) out->text.size = start;
    left_out_add(&out->left, LINK_UNRESOLVED, said == LINK_RELATIVE);
}

/* A field such as HYPERLINK "https://a.example" leads somewhere, or loads something from there. */
static void field_read(struct reading *reading, struct bytes code) {
    static const char *const leading[] = {"HYPERLINK", "INCLUDEPICTURE", "INCLUDETEXT"};
    while (code.size > 0 && code.data[0] <= ' ') code = bytes_of(code.data + 1, code.size - 1);
    for (size_t i = 0; i < countof(leading); i++) {
        size_t at = strlen(leading[i]), end;
        if (code.size <= at || strncasecmp((const char *)code.data, leading[i], at) != 0) continue;
        while (at < code.size && code.data[at] <= ' ') at++;
        if (code.size - at > 2 && code.data[at] == '\\' && code.data[at + 1] == 'd') at += 3;
        const bool quoted = at < code.size && code.data[at] == '"';
        for (end = at += quoted; end < code.size && code.data[end] != (quoted ? '"' : ' ');) end++;
        if (at < end && (quoted || code.data[at] != '\\')) link_put(reading, bytes_of(code.data + at, end - at));
    }
}

static void paragraph_end(struct reading *reading) {
    struct conversion *out = reading->out;
    const struct bytes shown = bytes_of_buf(&reading->shown), unseen = bytes_of_buf(&reading->unseen);
    if (reading->sight != SIGHT_BODY) (void)textlabel_banner(&out->label, shown);
    if (out->purpose == CONVERSION_SEARCH) {
        line_put(out, shown);
        line_put(out, unseen);
    } else if (out->purpose == CONVERSION_REPORT && reading->sight != SIGHT_PROPERTIES) {
        line_put(out, shown);
    } else if (reading->sight == SIGHT_BODY) {
        (void)textlabel_read(&out->label, shown);
        left_out_add(&out->left, "lines with values in comments, text boxes and charts", prose_valued(shown));
    }
    (void)textlabel_read(&out->label, unseen);
    out->text.failed |= reading->shown.failed || reading->unseen.failed;
    buf_clear(&reading->shown);
    buf_clear(&reading->unseen);
}

static struct buf *target_of(struct reading *reading) {
    return reading->gone > 0 || (reading->run_looks & (LOOK_HIDDEN | LOOK_STRUCK)) ? &reading->unseen : &reading->shown;
}

static void run_open(struct reading *reading, const char *name, const char **attributes) {
    bool on;
    const unsigned look = look_of(name, attributes, &on);
    reading->run_looks = on ? reading->run_looks | look : reading->run_looks & ~look;
    if (xml_is(name, "rStyle")) reading->run_looks |= style_looks(reading, xml_attribute(attributes, "val"));
    /* A footnote's number must not join the value before it. */
    if ((xml_is(name, "t") && (reading->run_looks & LOOK_RAISED)) || xml_is(name, "footnoteReference") ||
        xml_is(name, "endnoteReference"))
        buf_put_u8(target_of(reading), ' ');
    if (xml_is(name, "fldChar")) {
        field_read(reading, bytes_of_buf(&reading->code));
        buf_clear(&reading->code);
    }
    if (xml_is(name, "noBreakHyphen")) buf_put_u8(target_of(reading), '-');
    if (xml_is(name, "tab") || xml_is(name, "ptab") || xml_is(name, "sym")) buf_put_u8(target_of(reading), '\t');
}

static void on_open(void *context, const char *name, const char **attributes) {
    struct reading *reading = context;
    reading->skipping += among(name, skipped);
    /* A watermark, which some programs write only as a fallback. */
    if (xml_is(name, "textpath")) (void)textlabel_banner(&reading->out->label, bytes_of_text(xml_attribute(attributes, "string")));
    /* Its words, and the description of a picture. */
    if (reading->out->purpose == CONVERSION_SEARCH && (xml_is(name, "textpath") || xml_is(name, "docPr")))
        line_put(reading->out, bytes_of_text(xml_attribute(attributes, xml_is(name, "docPr") ? "descr" : "string")));
    if (reading->skipping > 0) return;
    reading->taking += among(name, texts);
    reading->gone += among(name, gones);
    if (xml_is(name, "br") || xml_is(name, "cr")) buf_put_u8(target_of(reading), '\n');
    if (xml_is(name, "p")) paragraph_end(reading);
    if (xml_is(name, "p")) reading->paragraph_looks = reading->run_looks = reading->in_run = false;
    if (xml_is(name, "pStyle")) reading->paragraph_looks = style_looks(reading, xml_attribute(attributes, "val"));
    if (xml_is(name, "fldSimple")) field_read(reading, bytes_of_text(xml_attribute(attributes, "instr")));
    reading->coding = xml_is(name, "instrText");
    if (xml_is(name, "text")) reading->bare = true;
    if (xml_is(name, "r")) {
        reading->in_run = true;
        reading->bare = false;
        reading->run_looks = reading->paragraph_looks;
    } else if (reading->in_run) {
        run_open(reading, name, attributes);
    }
}

static void on_close(void *context, const char *name) {
    struct reading *reading = context;
    if (reading->skipping > 0) {
        reading->skipping -= among(name, skipped);
        return;
    }
    const bool passage = xml_is(name, "delText") || (xml_is(name, "t") && target_of(reading) == &reading->unseen);
    if (passage && reading->out->purpose != CONVERSION_SEARCH)
        left_out_add(&reading->out->left,
                     reading->run_looks & LOOK_STRUCK ? "passages that are struck through" : "hidden or deleted passages", 1);
    reading->taking -= among(name, texts);
    reading->gone -= among(name, gones);
    if (xml_is(name, "r")) reading->run_looks = reading->in_run = false;
    reading->coding = false;
    if (xml_is(name, "text")) reading->bare = false;
    if (xml_is(name, "p") || xml_is(name, "text") || reading->sight == SIGHT_PROPERTIES) paragraph_end(reading);
}

static void on_text(void *context, struct bytes text) {
    struct reading *reading = context;
    if (reading->coding) buf_put(&reading->code, text);
    if (reading->skipping == 0 && (reading->taking > 0 || reading->bare || reading->sight == SIGHT_PROPERTIES))
        buf_put(target_of(reading), text);
}

static void link_open(void *context, const char *name, const char **attributes) {
    if (xml_is(name, "Relationship") && xml_is(xml_attribute(attributes, "TargetMode"), "External"))
        link_put(context, bytes_of_text(xml_attribute(attributes, "Target")));
}

static void base_open(void *context, const char *name, const char **attributes) {
    (void)attributes;
    ((struct reading *)context)->basing = xml_is(name, "HyperlinkBase");
}

static void base_text(void *context, struct bytes text) {
    struct reading *reading = context;
    const size_t size = strlen(reading->base);
    if (reading->basing) snprintf(reading->base + size, BASE_BYTES - size, "%.*s", (int)text.size, (const char *)text.data);
}

static enum err base_read(struct reading *reading, struct package *package) {
    const struct package_member *part =
        reading->out->purpose == CONVERSION_TABLES ? NULL : package_find(package, "docprops/app.xml");
    return part ? xml_walk(package, part, (struct xml_walker){reading, base_open, NULL, base_text}) : OK;
}

/* --- all parts --- */

static enum err part_read(struct reading *reading, struct package *package, const struct package_member *part, enum sight sight) {
    reading->sight = sight;
    const enum err err = xml_walk(package, part, (struct xml_walker){reading, on_open, on_close, on_text});
    paragraph_end(reading);
    return err;
}

static enum err other_read(struct reading *reading, struct package *package, const struct package_member *part) {
    static const struct {
        const char *start;
        enum sight sight;
    } parts[] = {{"word/header", SIGHT_BANNER},       {"word/footer", SIGHT_BANNER},        {"word/footnotes", SIGHT_BODY},
                 {"word/endnotes", SIGHT_BODY},       {"word/comments", SIGHT_BODY},        {"word/diagrams/data", SIGHT_BODY},
                 {"word/charts/chart", SIGHT_BODY},   {"xl/comments", SIGHT_BODY},          {"xl/threadedcomments/", SIGHT_BODY},
                 {"xl/drawings/", SIGHT_BODY},        {"xl/diagrams/data", SIGHT_BODY},     {"xl/charts/chart", SIGHT_BODY},
                 {"docprops/core", SIGHT_PROPERTIES}, {"docprops/custom", SIGHT_PROPERTIES}};
    struct conversion *out = reading->out;
    for (size_t i = 0; i < countof(parts); i++)
        if (package_named(part, parts[i].start, ".xml")) return part_read(reading, package, part, parts[i].sight);
    if (out->purpose != CONVERSION_TABLES &&
        (package_named(part, "word/_rels/", ".rels") || package_named(part, "xl/worksheets/_rels/", ".rels") ||
         package_named(part, "xl/drawings/_rels/", ".rels")))
        return xml_walk(package, part, (struct xml_walker){.context = reading, .open = link_open});
    if (package_named(part, "word/embeddings/", "") || package_named(part, "xl/embeddings/", "") ||
        package_named(part, "word/afchunk", ""))
        left_out_add(&out->left, "embedded files", 1);
    if (package_named(part, "word/media/", "") || package_named(part, "xl/media/", "")) left_out_add(&out->left, "pictures", 1);
    return OK;
}

static enum err others_read(struct reading *reading, struct package *package, enum err err) {
    for (size_t i = 0; i < package->count && err == OK; i++) err = other_read(reading, package, &package->members[i]);
    reading->out->text.failed |= reading->code.failed;
    free(reading->styles);
    buf_free(&reading->code);
    buf_free(&reading->shown);
    buf_free(&reading->unseen);
    return err;
}

enum err paragraphs_others(struct conversion *out, struct package *package) {
    struct reading reading = {.out = out};
    return others_read(&reading, package, base_read(&reading, package));
}

enum err paragraphs_word(struct conversion *out, struct package *package) {
    struct reading reading = {.out = out};
    const struct package_member *styles = package_find(package, "word/styles.xml");
    enum err err = styles ? xml_walk(package, styles, (struct xml_walker){.context = &reading, .open = style_open}) : OK;
    out->text.size_max = package_text_max(package);
    if (err == OK) err = base_read(&reading, package);
    for (size_t i = 0; i < package->count && err == OK; i++)
        if (package_named(&package->members[i], "word/document", ".xml"))
            err = part_read(&reading, package, &package->members[i], SIGHT_BODY);
    err = others_read(&reading, package, err);
    conversion_label_put(out);
    return err == OK ? package_text_result(package, &out->text) : err;
}
