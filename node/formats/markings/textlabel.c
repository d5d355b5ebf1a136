#include "node/formats/markings/textlabel.h"

#include "crypto/bytes.h"
#include "node/base/texts.h"
#include "node/formats/markings/legend.h"
#include "node/formats/markings/levelwords.h"
#include "node/formats/markings/markline.h"
#include "node/formats/markings/unknown_markings.h"
#include "node/formats/text/blanks.h"
#include "node/formats/text/encoding.h"
#include "node/formats/text/excerpt.h"
#include "node/formats/text/fold.h"
#include "node/formats/text/html.h"
#include "node/formats/values/prose.h"

#include <ctype.h>
#include <stdio.h>
#include <strings.h>

#define PHRASE_BYTES 160  /* a longer line is a paragraph: the levels that it names are its subject, not its label */
#define README_BYTES 4096 /* of a read-me's beginning, in which a sentence may give its label */
#define NAME_BYTES   512
#define MARKING_ID   "marking-definition--"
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
    (void)fold_wide(folded, sizeof folded, bytes_of(text.data, text.size < TAG_BYTES ? text.size : TAG_BYTES));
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

/* Is the word at `at` part of a domain, URL or e-mail address, as in "tlp-red.example"? */
static bool within_value(struct bytes line, size_t at) {
    static const char ends[] = " \t,;|\"'()<>";
    size_t from = at, to = at;
    if (line.data[at + 3] == ':') return false;
    while (from > 0 && at - from < PHRASE_BYTES && !among(line.data[from - 1], ends)) from--;
    while (to < line.size && to - at < PHRASE_BYTES && !among(line.data[to], ends)) to++;
    /* "iocs-TLP-RED.zip" is a file, although .zip is a top-level domain too. */
    const bool file = memcmp(line.data + at, "TLP", 3) == 0 && !memchr(line.data + from, '/', to - from);
    return !file && prose_valued(bytes_of(line.data + from, to - from));
}

/* A line of a text, whose TLP labels count only if they are no part of a legend. */
struct line {
    struct legend *legend;
    size_t offset, size; /* in the text; the line that is read may be a decoded copy */
    bool first;          /* no words stand above it */
};

static enum legend_place place_of(struct bytes text, size_t at, bool first) {
    struct bytes before = bytes_of(text.data, at), rest = bytes_of(text.data + at, text.size - at);
    bool begins = true;
    if (text.size > PHRASE_BYTES) return at == 0 ? LEGEND_BEGINS : LEGEND_WITHIN;
    for (size_t i = 0; i < at; i++) begins &= !isalpha(text.data[i]);
    const bool alone = !textlabel_possible(before) && !textlabel_possible(bytes_of(rest.data + 1, rest.size - 1));
    const bool stop = rest.data[rest.size - 1] == '.';
    rest.size -= stop;
    struct marks marks = {0};
    enum tlp tlp = TLP_NONE;
    const bool ends = (stop || text.size <= TAG_BYTES) && scheme_tag(markline_of(rest), &marks, &tlp) == SCHEME_GOOD;
    return alone && (ends || (first && begins)) ? LEGEND_STATEMENT : begins ? LEGEND_BEGINS : LEGEND_WITHIN;
}

static bool tag_take(struct textlabel *label, struct bytes text, size_t at, const struct line *line) {
    const enum tlp tlp = label->tlp;
    const unsigned colours = label->colours;
    const struct bytes rest = bytes_of(text.data + at, text.size - at);
    if (!line) return tag_read(label, rest);
    label->tlp = TLP_NONE;
    const bool good = tag_read(label, rest);
    if (label->tlp != TLP_NONE)
        legend_note(line->legend, line->offset + (at < line->size ? at : line->size), label->tlp, place_of(text, at, line->first));
    label->tlp = tlp;
    label->colours = colours;
    return good;
}

/* A line's end, as JSON writes it, also ends a word. */
static bool word_begins(struct bytes line, size_t at) {
    if (at > 1 && line.data[at - 2] == '\\' && among(line.data[at - 1], "nrt") && line.data[at] == 'T') return true;
    return at == 0 || !(isalnum(line.data[at - 1]) || line.data[at - 1] == '.');
}

/* `whole` may be null: then every label counts. */
static bool tags_read(struct textlabel *label, struct bytes line, const struct line *whole) {
    bool said = false;
    for (size_t at = 0; at + 3 < line.size; at++) {
        const uint8_t first = line.data[at] | 0x20;
        /* In "tlp.red" and "a.example/tlp-red" the words belong to a value. */
        if ((first != 't' && first != 'p') || !word_begins(line, at)) continue;
        const struct bytes rest = bytes_of(line.data + at, line.size - at);
        if (!bytes_begins_any_case(rest, "tlp") && !bytes_begins_any_case(rest, "pap:") && !bytes_begins_any_case(rest, "pap：") &&
            !bytes_begins_any_case(rest, "traffic light protocol"))
            continue;
        if (rest.data[3] == '.' || (at > 0 && line.data[at - 1] == '/' && among(rest.data[3], "-_/"))) continue;
        if (within_value(line, at)) continue;
        if (tag_take(label, line, at, whole)) {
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

/* A marking that is understood counts more than one that only looks like one. */
static size_t markings_count(struct bytes line, void *context) {
    struct textlabel label = {0};
    (void)context;
    (void)tags_read(&label, line, NULL);
    (void)levels_read(&label, line, true);
    return 2 * (label.marks.level_count + label.tlp + label.marks.pap) + (label.unknown[0] != 0);
}

struct bytes textlabel_legible(struct buf *room, struct bytes line) {
    return encoding_legible(room, line, markings_count, NULL);
}

enum levels { LEVELS_NONE, LEVELS_IN_CAPITALS, LEVELS_IN_ANY_CASE };

static bool lines_read(struct textlabel *label, struct bytes text, enum levels levels) {
    SCOPED struct buf room = {0};
    struct legend legend = {.text = text};
    bool said = false, first = true;
    for (size_t at = 0, size; at < text.size; at += size + 1) {
        const uint8_t *newline = memchr(text.data + at, '\n', text.size - at);
        size = newline ? (size_t)(newline - text.data) - at : text.size - at;
        struct bytes line = textlabel_legible(&room, bytes_of(text.data + at, size));
        while (line.size > 0 && line.data[line.size - 1] <= ' ') line.size--;
        said |= tags_read(label, line, &(struct line){&legend, at, size, first});
        if (levels != LEVELS_NONE) said |= levels_read(label, line, levels == LEVELS_IN_ANY_CASE);
        first &= line.size == 0;
    }
    const unsigned colours = legend_end(&legend);
    label->colours |= colours;
    for (enum tlp tlp = TLP_CLEAR; tlp <= TLP_RED; tlp++)
        if (colours >> tlp & 1) label->tlp = tlp_stricter(label->tlp, tlp);
    return said;
}

bool textlabel_read(struct textlabel *label, struct bytes text) { return lines_read(label, text, LEVELS_IN_CAPITALS); }
bool textlabel_banner(struct textlabel *label, struct bytes text) { return lines_read(label, text, LEVELS_IN_ANY_CASE); }
bool textlabel_tags(struct textlabel *label, struct bytes text) { return lines_read(label, text, LEVELS_NONE); }

bool textlabel_legend(const struct textlabel *label) {
    const unsigned all = 1u << TLP_CLEAR | 1u << TLP_GREEN | 1u << TLP_AMBER | 1u << TLP_RED;
    return (label->colours & all) == all;
}

/* --- read-mes --- */

/* Lines of one sort, and how many of them name each colour. */
struct lines {
    struct textlabel label;
    unsigned naming[TLP_RED + 1];
};

/* A legend accounts for one line of each colour. Any further line is the text's own label. */
static void legend_drop(struct lines *lines) {
    if (!textlabel_legend(&lines->label)) return;
    lines->label.tlp = TLP_NONE;
    lines->label.colours = 0;
    for (enum tlp tlp = TLP_CLEAR; tlp <= TLP_RED; tlp++)
        if (lines->naming[tlp] > 1) lines->label.tlp = tlp;
}

static bool readme_read(struct textlabel *label, struct bytes text) {
    struct lines bare = {0}, sentences = {0};
    bool first = true;
    for (size_t at = 0, size; at < text.size; at += size + 1) {
        struct textlabel said = {0};
        for (size = 0; at + size < text.size && !among(text.data[at + size], "\r\n");) size++;
        struct bytes line = blanks_off(bytes_of(text.data + at, size));
        while (line.size > 0 && line.data[0] == '#') line = bytes_of(line.data + 1, line.size - 1);
        const struct bytes marking = markline_of(line);
        const bool whole = marking.size > 0 && scheme_tag(marking, &said.marks, &said.tlp) == SCHEME_GOOD;
        if (line.size == 0 || (!whole && at >= README_BYTES)) continue;
        (void)lines_read(&said, line, first ? LEVELS_IN_ANY_CASE : LEVELS_IN_CAPITALS);
        first = false;
        struct lines *lines = whole ? &bare : &sentences;
        textlabel_merge(&lines->label, &said);
        for (enum tlp tlp = TLP_CLEAR; tlp <= TLP_RED; tlp++) lines->naming[tlp] += said.colours >> tlp & 1;
    }
    legend_drop(&bare);
    legend_drop(&sentences);
    textlabel_merge(&bare.label, &sentences.label);
    textlabel_merge(label, &bare.label);
    return textlabel_said(&bare.label);
}

bool textlabel_readme(struct textlabel *label, struct bytes text) {
    SCOPED struct buf shown = {0};
    bool said = readme_read(label, text);
    if (text.size == 0 || !memchr(text.data, '<', text.size)) return said;
    /* Tags may stand inside a marking: "<b>TLP:</b> RED". */
    html_untagged(&shown, text);
    if (shown.failed) unknown_note(label, bytes_of_text("too large to read"));
    said |= shown.failed || readme_read(label, bytes_of_buf(&shown));
    return said;
}

/* --- names --- */

/* The byte of a name at *at, which moves past it. Programs that save a file write a colon as "%3A", or as a sign from U+2000 on
   that looks like one. Scripts without spaces have their letters there too, so each of these characters separates words. */
static uint8_t name_byte(struct bytes name, size_t *at) {
    uint8_t byte = name.data[(*at)++], escaped;
    if (byte == '%' && *at + 2 <= name.size && hex_decode(&escaped, 1, bytes_of(name.data + *at, 2))) {
        *at += 2;
        return escaped < 0x80 ? escaped : ' ';
    }
    if (byte < 0xe2) return byte;
    while (*at < name.size && (name.data[*at] & 0xc0) == 0x80) (*at)++;
    return ' ';
}

/* People also translate and shorten the colour in a name: "TLP-Rot", "TLP_A". `words` begin behind "tlp ". */
static void colour_name_read(struct textlabel *label, const char *words) {
    static const char *const colours[] = {[TLP_GREEN] = "g grün gruen grun vert verde groen zielony",
                                          [TLP_AMBER] = "a gelb bernstein orange ambre ámbar ambar ambra oranje geel yellow",
                                          [TLP_AMBER_STRICT] = "as",
                                          [TLP_RED] = "r rot rouge rojo roja rosso vermelho rood czerwony"};
    char word[16];
    const size_t size = strcspn(words, " ");
    text_cut_copy(word, sizeof word, bytes_of(words, size));
    for (enum tlp tlp = TLP_GREEN; size > 0 && tlp <= TLP_RED; tlp++) {
        if (!fold_find(colours[tlp], word)) continue;
        const bool strict =
            tlp == TLP_AMBER && (strncmp(words + size, " strict", 7) == 0 || fold_find(words, "s") == words + size + 1);
        label->tlp = tlp_stricter(label->tlp, strict ? TLP_AMBER_STRICT : tlp);
        label->colours |= 1u << tlp;
    }
}

/* Is the word a part of a name that begins with a colour: in capitals as that is, and no word for what a file holds? */
static bool continues_name(struct bytes rest) {
    char word[16];
    size_t size = 0;
    while (size < rest.size && isalpha(rest.data[size])) size++;
    if (size < 3 || !capitals(bytes_of(rest.data, size)) || !fold(word, sizeof word, bytes_of(rest.data, size), false))
        return false;
    return !fold_find("strict ioc iocs indicator indicators list liste blocklist feed report bericht advisory alert warning "
                      "notes data export domains hashes ips urls hosts case apt cve only internal secret draft final",
                      word);
}

/* A colour in capitals at the beginning, set off from other words: "AMBER_iocs.csv". "RED_DELTA" and "RED-team" are names. */
static void front_colour_read(struct textlabel *label, struct bytes name, const char *words) {
    const bool amber = bytes_begins(name, "AMBER"), red = bytes_begins(name, "RED");
    const size_t size = strlen(amber ? "AMBER" : "RED");
    if (!(amber || red) || name.size <= size || !strchr("_-+ ", name.data[size]) || strlen(words) <= size) return;
    if (continues_name(bytes_of(name.data + size + 1, name.size - size - 1))) return;
    if (red && (fold_find(words, "red team") || fold_find(words, "red hat") || fold_find(words, "red flags"))) return;
    label->tlp = tlp_stricter(label->tlp, red ? TLP_RED : fold_find(words, "amber strict") ? TLP_AMBER_STRICT : TLP_AMBER);
}

bool textlabel_name(struct textlabel *label, struct bytes name) {
    struct textlabel said = {0};
    uint8_t parted[2 * NAME_BYTES];
    char words[2 * sizeof parted];
    size_t size = 0;
    /* A date may touch the marking on either side: "0412TLP-RED2031". */
    for (size_t at = 0; at < name.size && at < NAME_BYTES;) {
        const uint8_t byte = name_byte(name, &at);
        if (size > 0 && !isdigit(byte) != !isdigit(parted[size - 1]) && (parted[size - 1] | 0x20) != 'v') parted[size++] = ' ';
        parted[size++] = byte;
    }
    for (int camel = 0; camel < 2; camel++) {
        (void)fold(words, sizeof words, bytes_of(parted, size), camel);
        for (const char *word = words; word; word = strchr(word + 1, ' ')) {
            const struct bytes rest = blanks_off(bytes_of_text(word));
            if (bytes_begins(rest, "tlp") || bytes_begins(rest, "pap ")) (void)tag_read(&said, rest);
            if (bytes_begins(rest, "tlp ")) colour_name_read(&said, (const char *)rest.data + strlen("tlp "));
        }
        struct marks levels = {0};
        if (words[0] && levelwords_within(name, words, &levels) == SCHEME_GOOD) unknown_markings_merge(&said.marks, &levels);
    }
    front_colour_read(&said, name, words);
    if (textlabel_legend(&said)) return false;
    textlabel_merge(label, &said);
    return textlabel_said(&said);
}

/* --- values --- */

bool textlabel_possible(struct bytes text) {
    for (size_t at = 0; at + 5 < text.size; at++) {
        const uint8_t first = text.data[at] | 0x20;
        const struct bytes rest = bytes_of(text.data + at, text.size - at);
        if ((first == 't' && (bytes_begins_any_case(rest, "tlp") || bytes_begins_any_case(rest, "traffic light"))) ||
            (first == 'p' && bytes_begins_any_case(rest, "pap")) || (first == 'm' && bytes_begins(rest, MARKING_ID)))
            return true;
    }
    return false;
}

/* Of several that are not understood, the operator has to explain all. */
static void unknown_value_note(struct textlabel *label, struct bytes name, struct bytes value) {
    char shown[2][EXCERPT_BYTES(TAG_BYTES)], text[TEXTLABEL_UNKNOWN_BYTES];
    const size_t used = strlen(label->unknown);
    snprintf(text, sizeof text, "%s%s%s", excerpt(shown[0], TAG_BYTES, name), name.size > 0 ? ": " : "",
             excerpt(shown[1], TAG_BYTES, value));
    if (!strstr(label->unknown, text))
        snprintf(label->unknown + used, sizeof label->unknown - used, "%s%s", used > 0 ? "; " : "", text);
}

static void part_read(struct textlabel *label, enum scheme_name scheme, struct bytes name, struct bytes part) {
    const struct bytes marking = markline_of(part);
    const bool strict = scheme == SCHEME_NAME_TLP || scheme == SCHEME_NAME_PAP || scheme == SCHEME_NAME_LEVEL;
    enum tlp tlp = TLP_NONE;
    /* The id of a TLP label is one wherever it stands. */
    if (bytes_begins(part, MARKING_ID) && tlp_of_marking(part) != TLP_NONE) scheme = SCHEME_NAME_TLP;
    if (marking.size == 0 && (scheme == SCHEME_NAME_NONE || (!strict && prose_valued(part)))) return;
    if (bytes_same_any_case(part, "tlp") || bytes_same_any_case(part, "pap")) return; /* the type beside a marking */
    const enum scheme_said said =
        marking.size > 0 ? scheme_tag(marking, &label->marks, &tlp) : scheme_value(scheme, part, &label->marks, &tlp);
    label->tlp = tlp_stricter(label->tlp, tlp);
    if (tlp != TLP_NONE) label->colours |= 1u << tlp;
    if (said != SCHEME_UNKNOWN) return;
    /* "TLP:RED - for us alone" is a marking with a remark, and "TLP: see below" is a remark. */
    if (scheme == SCHEME_NAME_NONE && memchr(marking.data, ' ', marking.size))
        (void)tags_read(label, marking, NULL);
    else
        unknown_value_note(label, strict ? name : bytes_of(NULL, 0), part);
}

bool textlabel_value(struct textlabel *label, enum scheme_name scheme, struct bytes name, struct bytes value) {
    /* A URL may have a comma in it. */
    const bool url = scheme == SCHEME_NAME_NONE && bytes_begins_any_case(value, "http") && !memchr(value.data, ' ', value.size);
    SCOPED struct buf room = {0};
    value = textlabel_legible(&room, value);
    for (struct bytes part; !url && scheme_part(&value, &part);)
        if (part.size > 0) part_read(label, scheme, name, part);
    return textlabel_said(label);
}

/* --- results --- */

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
