#include "node/formats/markings/textlabel.h"

#include "node/base/texts.h"
#include "node/formats/markings/levelwords.h"
#include "node/formats/markings/unknown_markings.h"
#include "node/formats/text/blanks.h"
#include "node/formats/text/fold.h"

#include <ctype.h>
#include <stdio.h>
#include <strings.h>

#define PHRASE_BYTES 160 /* a longer line is a paragraph: the levels that it names are its subject, not its label */
#define TAG_BYTES    64
#define TAG_WORDS    6 /* "Traffic Light Protocol (TLP): AMBER+STRICT" */

static bool among(uint8_t c, const char *marks) { return c != 0 && strchr(marks, c) != NULL; }

static void unknown_note(struct textlabel *label, struct bytes text) {
    if (label->unknown[0]) return;
    for (size_t i = 0; i < text.size && i < TEXTLABEL_UNKNOWN_BYTES; i++) label->unknown[i] = (char)toupper(text.data[i]);
}

/* --- TLP and PAP, anywhere --- */

/* Reads the longest tag that the text begins with. */
static bool tag_read(struct textlabel *label, struct bytes text) {
    char folded[2 * TAG_BYTES];
    bool good = false;
    enum tlp tlp = TLP_NONE;
    (void)fold(folded, sizeof folded, bytes_of(text.data, text.size < TAG_BYTES ? text.size : TAG_BYTES), false);
    for (size_t end = 1, words = 0; folded[end - 1] && words < TAG_WORDS; end++) {
        if (folded[end] != ' ' && folded[end] != 0) continue;
        good |= scheme_tag(bytes_of(folded, end), &label->marks, &tlp) == SCHEME_GOOD;
        words++;
    }
    label->tlp = tlp_stricter(label->tlp, tlp);
    if (tlp != TLP_NONE) label->colours |= 1u << tlp;
    return good;
}

/* "TLP:PURPLE", unlike "TLP: see below". */
static size_t strange_size(struct bytes text) {
    size_t size = sizeof "TLP:" - 1;
    if (!bytes_begins_any_case(text, "tlp:")) return 0;
    size += size < text.size && text.data[size] == ' ';
    const size_t first = size;
    while (size < text.size && size < TAG_BYTES && isupper(text.data[size])) size++;
    return size - first >= 3 ? size : 0;
}

static bool tags_read(struct textlabel *label, struct bytes line) {
    bool said = false;
    for (size_t at = 0; at + 3 < line.size; at++) {
        const uint8_t first = line.data[at] | 0x20;
        /* In "tlp.red" and "a.example/tlp-red" the words belong to a value. */
        if ((first != 't' && first != 'p') || (at > 0 && (isalnum(line.data[at - 1]) || line.data[at - 1] == '.'))) continue;
        const struct bytes rest = bytes_of(line.data + at, line.size - at);
        if (!bytes_begins_any_case(rest, "tlp") && !bytes_begins_any_case(rest, "pap:") &&
            !bytes_begins_any_case(rest, "traffic light protocol"))
            continue;
        if (rest.data[3] == '.' || (at > 0 && line.data[at - 1] == '/' && among(rest.data[3], "-_/"))) continue;
        if (tag_read(label, rest)) {
            said = true;
        } else if (strange_size(rest) > 0) {
            unknown_note(label, bytes_of(rest.data, strange_size(rest)));
            said = true;
        }
    }
    return said;
}

/* --- levels, in short lines --- */

static bool capitals(struct bytes text) {
    for (size_t i = 0; i < text.size; i++)
        if (islower(text.data[i])) return false;
    return true;
}

static bool levels_read(struct textlabel *label, struct bytes line, bool banner) {
    char folded[2 * PHRASE_BYTES];
    struct marks marks = {0};
    if (line.size > PHRASE_BYTES || !fold(folded, sizeof folded, line, false) || !folded[0]) return false;
    bool said = levelwords_within(line, folded, &marks) == SCHEME_GOOD;
    if (said) unknown_markings_merge(&label->marks, &marks);
    for (size_t at = 0, size; at < line.size; at += size + 1) {
        for (size = 0; at + size < line.size && !among(line.data[at + size], "\t|,;:[]");) size++;
        const struct bytes part = blanks_off(bytes_of(line.data + at, size));
        if (!(banner || capitals(part)) || !fold(folded, sizeof folded, part, false)) continue;
        const enum scheme_said level = levelwords_read(folded, &label->marks);
        if (level == SCHEME_UNKNOWN) unknown_note(label, part);
        said |= level != SCHEME_OTHER;
    }
    return said;
}

static bool lines_read(struct textlabel *label, struct bytes text, bool banner) {
    bool said = false;
    for (size_t at = 0, size; at < text.size; at += size + 1) {
        const uint8_t *newline = memchr(text.data + at, '\n', text.size - at);
        size = newline ? (size_t)(newline - text.data) - at : text.size - at;
        struct bytes line = bytes_of(text.data + at, size);
        while (line.size > 0 && line.data[line.size - 1] <= ' ') line.size--;
        said |= tags_read(label, line);
        said |= levels_read(label, line, banner);
    }
    return said;
}

bool textlabel_read(struct textlabel *label, struct bytes text) { return lines_read(label, text, false); }
bool textlabel_banner(struct textlabel *label, struct bytes text) { return lines_read(label, text, true); }

void textlabel_merge(struct textlabel *label, const struct textlabel *more) {
    label->tlp = tlp_stricter(label->tlp, more->tlp);
    label->colours |= more->colours;
    unknown_markings_merge(&label->marks, &more->marks);
    if (!label->unknown[0]) memcpy(label->unknown, more->unknown, sizeof label->unknown);
}

bool textlabel_beyond(const struct textlabel *label, enum tlp tlp) {
    return label->tlp > tlp || label->unknown[0] || !marks_empty(&label->marks);
}

bool textlabel_said(const struct textlabel *label) { return textlabel_beyond(label, TLP_NONE); }

void textlabel_put(struct buf *out, const struct textlabel *label) {
    const size_t before = out->size;
    if (label->tlp != TLP_NONE) buf_put_format(out, "%s; ", tlp_name(label->tlp));
    if (label->marks.pap != PAP_NONE) buf_put_format(out, "%s; ", pap_name(label->marks.pap));
    for (size_t i = 0; i < label->marks.level_count; i++) {
        levelwords_put(out, &label->marks.levels[i]);
        buf_put_text(out, "; ");
    }
    /* Markings that contradict each other read back as one that is not understood. */
    if (label->marks.unknown.size > 0) buf_put_text(out, "TLP:SEVERAL MARKINGS; ");
    if (label->unknown[0]) buf_put_format(out, "%s; ", label->unknown);
    if (out->size > before && !out->failed) out->size -= 2;
}
