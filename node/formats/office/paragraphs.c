#include "node/formats/office/paragraphs.h"

#include "node/formats/office/xml.h"
#include "node/formats/values/prose.h"
#include "node/formats/values/unwrap.h"

#include <stdio.h>

#define HIDDEN_STYLES_MAX 64
#define STYLE_BYTES       64

/* How much of a part a person sees. */
enum sight { SIGHT_BODY, SIGHT_BANNER /* a header or footer */, SIGHT_PROPERTIES };

struct reading {
    struct conversion *out;
    enum sight sight;
    struct buf shown, unseen; /* of the paragraph under way */
    unsigned taking;          /* open elements whose content is text */
    unsigned gone;            /* open elements whose text is deleted, or is a field's code */
    unsigned skipping;        /* open elements that repeat their text, or have former formats */
    bool in_run, run_hidden, paragraph_hidden;
    bool bare;               /* inside a comment of a workbook, whose text may stand in no run */
    char style[STYLE_BYTES]; /* the one being defined */
    char hidden_styles[HIDDEN_STYLES_MAX][STYLE_BYTES];
    size_t hidden_style_count;
};

static bool among(const char *name, const char *const *names) {
    while (*names && !xml_is(name, *names)) names++;
    return *names != NULL;
}

static const char *const texts[] = {"t", "delText", "instrText", "delInstrText", NULL};
static const char *const gones[] = {"del", "moveFrom", "instrText", "delText", "delInstrText", NULL};
static const char *const skipped[] = {"Fallback", "rPrChange", "pPrChange", "rPh", "tabs", NULL};

static bool switched_on(const char **attributes) {
    static const char *const offs[] = {"0", "false", "off", NULL};
    return !among(xml_attribute(attributes, "val"), offs);
}

/* --- styles that hide text --- */

static void style_open(void *context, const char *name, const char **attributes) {
    struct reading *reading = context;
    const char *id = xml_attribute(attributes, "styleId");
    if (xml_is(name, "style")) snprintf(reading->style, sizeof reading->style, "%s", id);
    if (xml_is(name, "vanish") && switched_on(attributes) && reading->style[0] && reading->hidden_style_count < HIDDEN_STYLES_MAX)
        memcpy(reading->hidden_styles[reading->hidden_style_count++], reading->style, STYLE_BYTES);
}

static bool style_hides(const struct reading *reading, const char **attributes) {
    for (size_t i = 0; i < reading->hidden_style_count; i++)
        if (xml_is(reading->hidden_styles[i], xml_attribute(attributes, "val"))) return true;
    return false;
}

/* --- a part --- */

static void line_put(struct conversion *out, struct bytes text) {
    if (text.size == 0) return;
    buf_put(&out->text, text);
    if (out->purpose == CONVERSION_REPORT) buf_put_u8(&out->text, UNWRAP_END);
    buf_put_u8(&out->text, '\n');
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
    return reading->gone > 0 || reading->run_hidden ? &reading->unseen : &reading->shown;
}

static void run_open(struct reading *reading, const char *name, const char **attributes) {
    if (xml_is(name, "vanish")) reading->run_hidden = switched_on(attributes);
    if (xml_is(name, "rStyle")) reading->run_hidden |= style_hides(reading, attributes);
    /* A footnote's number must not join the value before it. */
    if (xml_is(name, "vertAlign") && xml_is(xml_attribute(attributes, "val"), "superscript")) buf_put_u8(target_of(reading), ' ');
    if (xml_is(name, "noBreakHyphen")) buf_put_u8(target_of(reading), '-');
    if (xml_is(name, "tab") || xml_is(name, "ptab") || xml_is(name, "sym")) buf_put_u8(target_of(reading), '\t');
}

static void on_open(void *context, const char *name, const char **attributes) {
    struct reading *reading = context;
    reading->skipping += among(name, skipped);
    /* A watermark, which some programs write only as a fallback. */
    if (xml_is(name, "textpath")) (void)textlabel_banner(&reading->out->label, bytes_of_text(xml_attribute(attributes, "string")));
    if (reading->skipping > 0) return;
    reading->taking += among(name, texts);
    reading->gone += among(name, gones);
    if (xml_is(name, "br") || xml_is(name, "cr")) buf_put_u8(target_of(reading), '\n');
    if (xml_is(name, "p")) paragraph_end(reading);
    if (xml_is(name, "p")) reading->paragraph_hidden = reading->in_run = reading->run_hidden = false;
    if (xml_is(name, "pStyle")) reading->paragraph_hidden = style_hides(reading, attributes);
    if (xml_is(name, "text")) reading->bare = true;
    if (xml_is(name, "r")) {
        reading->in_run = true;
        reading->bare = false;
        reading->run_hidden = reading->paragraph_hidden;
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
    if (passage && reading->out->purpose != CONVERSION_SEARCH) left_out_add(&reading->out->left, "hidden or deleted passages", 1);
    reading->taking -= among(name, texts);
    reading->gone -= among(name, gones);
    if (xml_is(name, "r")) reading->in_run = reading->run_hidden = false;
    if (xml_is(name, "text")) reading->bare = false;
    if (xml_is(name, "p") || xml_is(name, "text") || reading->sight == SIGHT_PROPERTIES) paragraph_end(reading);
}

static void on_text(void *context, struct bytes text) {
    struct reading *reading = context;
    if (reading->skipping == 0 && (reading->taking > 0 || reading->bare || reading->sight == SIGHT_PROPERTIES))
        buf_put(target_of(reading), text);
}

/* Where links lead is a report's reference, as in Markdown. */
static void link_open(void *context, const char *name, const char **attributes) {
    struct conversion *out = ((struct reading *)context)->out;
    if (!xml_is(name, "Relationship") || !xml_is(xml_attribute(attributes, "TargetMode"), "External")) return;
    buf_put_text(&out->text, "[1]: ");
    line_put(out, bytes_of_text(xml_attribute(attributes, "Target")));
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
    for (size_t i = 0; i < sizeof parts / sizeof *parts; i++)
        if (package_named(part, parts[i].start, ".xml")) return part_read(reading, package, part, parts[i].sight);
    if (out->purpose != CONVERSION_TABLES &&
        (package_named(part, "word/_rels/", ".rels") || package_named(part, "xl/worksheets/_rels/", ".rels")))
        return xml_walk(package, part, (struct xml_walker){.context = reading, .open = link_open});
    if (package_named(part, "word/embeddings/", "") || package_named(part, "xl/embeddings/", "") ||
        package_named(part, "word/afchunk", ""))
        left_out_add(&out->left, "embedded files", 1);
    if (package_named(part, "word/media/", "") || package_named(part, "xl/media/", "")) left_out_add(&out->left, "pictures", 1);
    return OK;
}

static enum err others_read(struct reading *reading, struct package *package, enum err err) {
    for (size_t i = 0; i < package->count && err == OK; i++) err = other_read(reading, package, &package->members[i]);
    buf_free(&reading->shown);
    buf_free(&reading->unseen);
    return err;
}

enum err paragraphs_others(struct conversion *out, struct package *package) {
    return others_read(&(struct reading){.out = out}, package, OK);
}

enum err paragraphs_word(struct conversion *out, struct package *package) {
    struct reading reading = {.out = out};
    const struct package_member *styles = package_find(package, "word/styles.xml");
    enum err err = styles ? xml_walk(package, styles, (struct xml_walker){.context = &reading, .open = style_open}) : OK;
    out->text.size_max = package_text_max(package);
    for (size_t i = 0; i < package->count && err == OK; i++)
        if (package_named(&package->members[i], "word/document", ".xml"))
            err = part_read(&reading, package, &package->members[i], SIGHT_BODY);
    err = others_read(&reading, package, err);
    conversion_label_put(out);
    return err == OK ? package_text_result(package, &out->text) : err;
}
