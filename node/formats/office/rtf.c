#include "node/formats/office/rtf.h"

#include "node/base/texts.h"
#include "node/formats/text/encoding.h"
#include "node/formats/text/fold.h"

#include <ctype.h>
#include <stdio.h>
#include <sys/param.h>
#include <unistr.h>

#define DEPTH_MAX  512
#define FONTS_MAX  1024
#define WORD_BYTES 33

/* Where a group's text goes. Notes and fields stand in the middle of a sentence, so they are collected apart. */
enum place : uint8_t { PLACE_BODY, PLACE_ASIDE, PLACE_FONTS, PLACE_NONE };

struct group {
    enum place place;
    uint8_t fallbacks; /* characters that follow each \u for older readers */
    uint16_t page;     /* the code page of its font; 0: the document's */
};

struct reading {
    struct bytes rest;
    struct buf texts[2], coded; /* by enum place; `coded` has bytes of the group's code page that are not yet converted */
    struct group groups[DEPTH_MAX];
    size_t depth;
    struct {
        long number;
        uint16_t page;
    } fonts[FONTS_MAX];
    size_t font_count;
    long font;         /* that the table of fonts describes now */
    unsigned page;     /* the document's */
    unsigned skipping; /* fallback characters that are still to come */
    ucs4_t surrogate;  /* the first half of a pair */
    struct rtf_rest *found;
};

static struct group *group_of(struct reading *reading) { return &reading->groups[reading->depth]; }

static void coded_flush(struct reading *reading) {
    const struct group *group = group_of(reading);
    const struct bytes coded = bytes_of_buf(&reading->coded);
    char name[16];
    size_t plain = 0;
    if (coded.size == 0) return;
    while (plain < coded.size && coded.data[plain] < 0x80) plain++;
    snprintf(name, sizeof name, "CP%u", group->page ? group->page : reading->page);
    struct encoding encoding = {.name = plain < coded.size && encoding_known(name) ? name : NULL};
    buf_put(&reading->texts[group->place], encoding_whole(&encoding, coded));
    reading->texts[group->place].failed |= encoding.text.failed || reading->coded.failed;
    encoding_free(&encoding);
    buf_clear(&reading->coded);
}

static void byte_put(struct reading *reading, uint8_t byte) {
    if (reading->skipping > 0)
        reading->skipping--;
    else if (group_of(reading)->place <= PLACE_ASIDE)
        buf_put_u8(&reading->coded, byte);
}

/* `unit` is one of UTF-16, written as a signed number. */
static void unit_put(struct reading *reading, long unit) {
    const struct group *group = group_of(reading);
    ucs4_t code = (ucs4_t)unit & 0xffff;
    uint8_t bytes[6];
    if (code >> 10 == 0x37 && reading->surrogate) code = 0x10000 + ((reading->surrogate & 0x3ff) << 10 | (code & 0x3ff));
    reading->surrogate = code >> 10 == 0x36 ? code : 0;
    const int size = u8_uctomb(bytes, code, sizeof bytes);
    if (size > 0 && group->place <= PLACE_ASIDE) buf_put_raw(&reading->texts[group->place], bytes, (size_t)size);
    reading->skipping = group->fallbacks;
}

/* --- control words --- */

static void font_note(struct reading *reading, long charset) {
    static const uint16_t pages[256] = {
        [128] = 932,  [129] = 949,  [134] = 936,  [136] = 950,  [161] = 1253, [162] = 1254, [163] = 1258,
        [177] = 1255, [178] = 1256, [186] = 1257, [204] = 1251, [222] = 874,  [238] = 1250};
    if (!pages[charset & 0xff] || reading->font_count == FONTS_MAX) return;
    reading->fonts[reading->font_count].number = reading->font;
    reading->fonts[reading->font_count++].page = pages[charset & 0xff];
}

static uint16_t font_page(const struct reading *reading, long number) {
    for (size_t i = 0; i < reading->font_count; i++)
        if (reading->fonts[i].number == number) return reading->fonts[i].page;
    return 0;
}

static void place_set(struct reading *reading, enum place place) {
    if (place > group_of(reading)->place) group_of(reading)->place = place;
    if (place == PLACE_ASIDE) buf_put_u8(&reading->texts[PLACE_ASIDE], '\n');
}

static void word_obey(struct reading *reading, const char *word, long number) {
    static const char textless[] = "colortbl stylesheet listtable listoverridetable rsidtbl latentstyles themedata datastore "
                                   "colorschememapping xmlnstbl generator pict objdata datafield panose fontemb";
    static const char apart[] = "header headerl headerr headerf footer footerl footerr footerf footnote info title subject author "
                                "operator keywords doccomm company fldinst";
    struct group *group = group_of(reading);
    const struct bytes is = bytes_of_text(word);
    reading->found->pictures |= bytes_equal_text(is, "pict");
    reading->found->objects |= bytes_equal_text(is, "objdata");
    if (bytes_equal_text(is, "u")) unit_put(reading, number);
    if (bytes_equal_text(is, "uc")) group->fallbacks = (uint8_t)number;
    if (bytes_equal_text(is, "ansicpg")) reading->page = (uint16_t)number;
    if (bytes_equal_text(is, "fcharset")) font_note(reading, number);
    if (bytes_equal_text(is, "f") && group->place == PLACE_FONTS) reading->font = number;
    if (bytes_equal_text(is, "f")) group->page = font_page(reading, number);
    if (bytes_equal_text(is, "plain")) group->page = 0;
    if (bytes_equal_text(is, "fonttbl")) place_set(reading, PLACE_FONTS);
    if (bytes_equal_text(is, "bin") && number > 0) {
        const size_t size = MIN((size_t)number, reading->rest.size);
        reading->rest = bytes_of(reading->rest.data + size, reading->rest.size - size);
    }
    if (is.size < 3) return;
    if (fold_find(textless, word)) place_set(reading, PLACE_NONE);
    if (fold_find(apart, word)) place_set(reading, PLACE_ASIDE);
    if (fold_find("par line sect page row", word)) byte_put(reading, '\n');
    if (fold_find("tab cell nestcell emspace enspace bullet ldblquote rdblquote", word)) byte_put(reading, ' ');
    if (fold_find("endash emdash", word)) byte_put(reading, '-');
    if (fold_find("lquote rquote", word)) byte_put(reading, '\'');
}

static uint8_t peek(const struct reading *reading) { return reading->rest.size > 0 ? reading->rest.data[0] : 0; }

static uint8_t next(struct reading *reading) {
    const uint8_t byte = peek(reading);
    if (reading->rest.size > 0) reading->rest = bytes_of(reading->rest.data + 1, reading->rest.size - 1);
    return byte;
}

static void word_read(struct reading *reading) {
    char word[WORD_BYTES] = "";
    long number = 0;
    for (size_t size = 0; isalpha(peek(reading)) && size < sizeof word - 1;) word[size++] = (char)next(reading);
    const bool negative = peek(reading) == '-' && reading->rest.size > 1 && isdigit(reading->rest.data[1]) && next(reading);
    while (isdigit(peek(reading))) number = number % 100'000'000 * 10 + (next(reading) - '0');
    if (peek(reading) == ' ') (void)next(reading);
    coded_flush(reading);
    word_obey(reading, word, negative ? -number : number);
}

static void symbol_read(struct reading *reading) {
    const uint8_t symbol = next(reading);
    if (symbol == '\'') {
        const int high = hex_digit_value(next(reading)), low = hex_digit_value(next(reading));
        if (high >= 0 && low >= 0) byte_put(reading, (uint8_t)(high << 4 | low));
    } else if (symbol == '*') {
        coded_flush(reading);
        place_set(reading, PLACE_ASIDE);
    } else if (symbol != '-') { /* an optional hyphen */
        byte_put(reading, symbol == '~' ? ' ' : symbol == '_' ? '-' : symbol == '\r' ? '\n' : symbol);
    }
}

/* --- the document --- */

static bool brace_read(struct reading *reading, uint8_t brace) {
    coded_flush(reading);
    reading->skipping = 0;
    if (brace == '}') reading->depth -= reading->depth > 0;
    if (brace == '}') return true;
    if (reading->depth == DEPTH_MAX - 1) return false;
    reading->depth++;
    *group_of(reading) = reading->groups[reading->depth - 1];
    return true;
}

enum err rtf_text(struct buf *out, struct bytes file, struct rtf_rest *rest) {
    struct reading reading = {.rest = file, .groups = {{.fallbacks = 1}}, .page = 1252, .found = rest};
    bool sound = true;
    *rest = (struct rtf_rest){};
    while (sound && reading.rest.size > 0) {
        const uint8_t byte = next(&reading);
        if (byte == '{' || byte == '}')
            sound = brace_read(&reading, byte);
        else if (byte == '\\')
            (isalpha(peek(&reading)) ? word_read : symbol_read)(&reading);
        else if (byte != '\r' && byte != '\n')
            byte_put(&reading, byte);
    }
    coded_flush(&reading);
    for (size_t at = 0; at < reading.texts[PLACE_BODY].size; at++) rest->worded |= reading.texts[PLACE_BODY].data[at] >= '0';
    for (struct buf *text = reading.texts; text <= &reading.texts[PLACE_ASIDE]; text++) {
        buf_put(out, bytes_of_buf(text));
        buf_put_u8(out, '\n');
        out->failed |= text->failed;
        buf_free(text);
    }
    buf_free(&reading.coded);
    return !sound || reading.depth > 0 ? ERR_CORRUPT : buf_result(out);
}
