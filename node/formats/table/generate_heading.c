/* The markings in the comments of a list or table, which hold for the values that follow (generate.h). */
#include "node/base/fields.h"
#include "node/formats/markings/conditions.h"
#include "node/formats/markings/markline.h"
#include "node/formats/table/generate.h"
#include "node/formats/table/survey.h"
#include "node/formats/values/prose.h"

#include <stdio.h>
#include <string.h>

#define BLOCK_BYTES 8192 /* of comments in which a legend is looked for */

/* Reads the conditions comment that `comity export` writes for a whole file. */
static bool conditions_comment(struct generate *generate, struct bytes text) {
    static const char begin[] = CONDITIONS_REMARK;
    struct textlabel *heading = &generate->heading;
    const size_t size = sizeof begin - 1;
    if (text.size <= size || memcmp(text.data, begin, size) != 0) return false;
    struct marks marks = {0};
    if (conditions_line_read(&marks, arena_copy(&generate->texts, bytes_of(text.data + size, text.size - size))))
        unknown_markings_merge(&heading->marks, &marks);
    else
        snprintf(heading->unknown, sizeof heading->unknown, "%.*s", (int)text.size, (const char *)text.data);
    generate->marked = true;
    return true;
}

/* Do "tlp" and "pap" stand in this text only as parts of names or links? */
static bool only_in_values(struct bytes text) {
    while (text.size > 0) {
        char padded[256];
        const struct bytes word = fields_split(&text, ' ');
        snprintf(padded, sizeof padded, "%.*s   ", (int)(word.size < 250 ? word.size : 250), (const char *)word.data);
        if (textlabel_possible(bytes_of_text(padded)) && !prose_valued(word)) return false;
    }
    return true;
}

static void heading_add(struct generate *generate, const struct textlabel *label) {
    textlabel_merge(&generate->heading, label);
    generate->marked = true;
    survey_heading(generate->options->survey, label);
}

/* A legend may take several comments, each of which reads as a marking. Once it is whole, what they have set is taken back. */
static void legend_undo(struct generate *generate) {
    const struct comment_block *block = &generate->block;
    struct survey *survey = generate->options->survey;
    struct textlabel own = {0};
    if (block->text.failed || !textlabel_read(&own, bytes_of_buf(&block->text)) || own.colours == block->colours) return;
    own.tlp = tlp_stricter(own.tlp, block->other);
    generate->heading.tlp = tlp_stricter(own.tlp, block->before);
    if (block->unknown) generate->heading.unknown[0] = 0;
    if (!survey || !survey->running) return;
    survey->pending.tlp = own.tlp;
    if (block->unknown) survey->pending.unknown[0] = 0;
}

/* Adds a comment to the block. True: it names a label, and so may be a part of a legend. */
static bool block_add(struct comment_block *block, struct bytes text, const struct textlabel *named) {
    if (block->text.size == 0 && block->below) buf_put_text(&block->text, "values\n"); /* so no comment begins the text */
    if (block->text.size + text.size >= BLOCK_BYTES) return false;
    buf_put_format(&block->text, "%.*s\n", (int)text.size, (const char *)text.data);
    block->colours |= named->colours;
    return named->tlp != TLP_NONE;
}

void generate_comment(struct generate *generate, struct bytes text) {
    text = textlabel_legible(&generate->scratch, text);
    while (text.size > 0 && strchr("#;/*=- \t", text.data[0])) text = bytes_of(text.data + 1, text.size - 1);
    while (text.size > 0 && strchr("#*=- \t\r", text.data[text.size - 1])) text.size--;
    if (text.size == 0) return;
    if (conditions_comment(generate, text)) return;
    const struct bytes marking = memchr(text.data, '\n', text.size) ? bytes_of(NULL, 0) : markline_of(text);
    if (marking.size > 0) text = marking;
    struct textlabel label = {0}, named = {0};
    if (textlabel_possible(text) &&
        (textlabel_read(&named, text) ? !textlabel_said(&named) || textlabel_legend(&named) : only_in_values(text)))
        return;
    const bool explains = block_add(&generate->block, text, &named);
    enum scheme_said said = scheme_tag(text, &label.marks, &label.tlp);
    /* "This list is TLP:GREEN" */
    if (said == SCHEME_OTHER && scheme_statement(text, &label.marks, &label.tlp) == SCHEME_GOOD) said = SCHEME_GOOD;
    if (said == SCHEME_UNKNOWN) snprintf(label.unknown, sizeof label.unknown, "%.*s", (int)text.size, (const char *)text.data);
    /* "Some are TLP:GREEN, others TLP:RED" */
    if (said == SCHEME_OTHER && !(textlabel_read(&label, text) && label.tlp != TLP_NONE)) return;
    if (!explains || label.tlp > named.tlp) {
        generate_heading(generate, &label);
        return;
    }
    const uint8_t *blank = memchr(text.data, ' ', text.size);
    const bool sentence = blank && memchr(blank + 1, ' ', text.size - (size_t)(blank + 1 - text.data));
    if (label.unknown[0]) generate->block.unknown = sentence && (generate->block.unknown || !generate->heading.unknown[0]);
    heading_add(generate, &label);
    legend_undo(generate);
}

void generate_heading(struct generate *generate, const struct textlabel *label) {
    struct comment_block *block = &generate->block;
    block->other = tlp_stricter(block->other, label->tlp);
    block->unknown &= !label->unknown[0];
    heading_add(generate, label);
}
