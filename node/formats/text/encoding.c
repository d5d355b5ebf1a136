#include "node/formats/text/encoding.h"

#include "gossip/codec/pack.h"
#include "node/base/fields.h"
#include "node/base/texts.h"

#include <errno.h>
#include <pthread.h>

#define NO_CHARACTER 0xff /* stands in no UTF-8 */
#define NAME_SIGNS   "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_.:"

/* Those of the languages whose markings and column names are known. */
static const char *const code_pages[] = {"windows-1252", "windows-1250", "ISO-8859-2", "windows-1251",
                                         "windows-1253", "windows-1256", "IBM850",     NULL};

static const uint8_t labels[] = {
#embed "node/formats/text/encoding_labels.txt"
};

/* --- names --- */

/* The name of iconv's converter for a label. */
static const char *converter_name(char room[static ENCODING_NAME_BYTES], const char *label) {
    for (struct bytes rest = bytes_of(labels, sizeof labels); rest.size > 0;) {
        struct bytes line = fields_split(&rest, '\n');
        text_cut_copy(room, ENCODING_NAME_BYTES, fields_split(&(struct bytes){line.data, line.size}, ' '));
        while (room[0] != '#' && line.size > 0) {
            const struct bytes word = fields_split(&line, ' ');
            if (word.size == strlen(label) && bytes_begins_any_case(word, label)) return room;
        }
    }
    return label;
}

static bool converter_open(iconv_t *out, const char *name) {
    *out = iconv_open("UTF-8", converter_name((char[ENCODING_NAME_BYTES]){}, name));
    return (intptr_t)*out != -1;
}

/* For iconv an empty name is the locale's, and "//IGNORE" drops bytes. */
bool encoding_known(const char *name) {
    const size_t size = strlen(name);
    iconv_t converter;
    if (size == 0 || size >= ENCODING_NAME_BYTES || strspn(name, NAME_SIGNS) < size || !converter_open(&converter, name))
        return false;
    iconv_close(converter);
    return true;
}

bool encoding_choose(struct encoding *encoding, char room[static ENCODING_NAME_BYTES], struct bytes name) {
    if (name.size == 0) return true;
    text_cut_copy(room, ENCODING_NAME_BYTES, name);
    encoding->name = room;
    return strlen(room) == name.size && encoding_known(room);
}

bool encoding_declared(char out[static ENCODING_NAME_BYTES], struct bytes text) {
    for (; text.size > 0; text = bytes_of(text.data + 1, text.size - 1)) {
        size_t at = bytes_begins_any_case(text, "charset=") ? 8 : bytes_begins_any_case(text, "encoding=") ? 9 : 0;
        if (at == 0 || at == text.size) continue;
        at += text.data[at] == '"' || text.data[at] == '\'';
        text_cut_copy(out, ENCODING_NAME_BYTES, bytes_of(text.data + at, text.size - at));
        out[strspn(out, NAME_SIGNS)] = 0;
        if (encoding_known(out)) return true;
    }
    out[0] = 0;
    return false;
}

/* A converter's code stays loaded while one of them is open, and so these are never closed. */
static iconv_t held[countof(code_pages) + 64];

static void code_pages_load(void) {
    for (size_t i = 0; code_pages[i]; i++) (void)converter_open(&held[i], code_pages[i]);
}

void encoding_load(bool common) {
    static pthread_once_t once = PTHREAD_ONCE_INIT;
    pthread_once(&once, code_pages_load);
    struct bytes rest = bytes_of(labels, sizeof labels);
    for (size_t i = countof(code_pages); common && rest.size > 0 && i < countof(held); i++) {
        char name[ENCODING_NAME_BYTES];
        struct bytes line = fields_split(&rest, '\n');
        text_cut_copy(name, sizeof name, fields_split(&line, ' '));
        if (name[0] != '#') (void)converter_open(&held[i], name);
    }
}

/* --- converting --- */

void encoding_free(struct encoding *encoding) {
    if (encoding->converts) iconv_close(encoding->converter);
    buf_free(&encoding->kept);
    buf_free(&encoding->text);
    *encoding = (struct encoding){0};
}

/* Appends as much as can be converted, and takes that off `input`; null flushes the converter. Returns why it stopped, or 0. */
static int convert(iconv_t converter, struct bytes *input, struct buf *out) {
    char *from = input ? (char *)(uintptr_t)input->data : NULL;
    size_t left = input ? input->size : 0;
    int error = E2BIG;
    while (error == E2BIG && buf_reserve(out, 2 * left + 64)) {
        char *const start = (char *)out->data + out->size, *to = start;
        size_t room = 2 * left + 64;
        error = iconv(converter, input ? &from : NULL, &left, &to, &room) == (size_t)-1 ? errno : 0;
        out->size += (size_t)(to - start);
    }
    if (input) *input = bytes_of(from, left);
    return error;
}

static void converter_begin(struct encoding *encoding, const char *name) {
    struct bytes zeros = bytes_of("\0\0\0\0", 4);
    encoding->begun = true;
    if (!name || strcmp(converter_name((char[ENCODING_NAME_BYTES]){}, name), "UTF-8") == 0) return;
    encoding->converts = converter_open(&encoding->converter, name);
    encoding->text.failed |= !encoding->converts;
    if (!encoding->converts) return;
    /* Four zero bytes are four characters, two, or one. */
    (void)convert(encoding->converter, &zeros, &encoding->text);
    encoding->unit = encoding->text.size > 0 && encoding->text.size <= 4 ? 4 / encoding->text.size : 1;
    (void)iconv(encoding->converter, NULL, NULL, NULL, NULL);
    encoding->text.size = 0;
}

/* Does nothing if the input may yet turn out to begin with a byte order mark. */
static void begin(struct encoding *encoding, struct bytes head, bool last) {
    static const struct {
        const char *mark, *name;
        size_t size;
    } marks[] = {{"\xef\xbb\xbf", "UTF-8", 3},
                 {"\xff\xfe\0\0", "UTF-32LE", 4},
                 {"\0\0\xfe\xff", "UTF-32BE", 4},
                 {"\xff\xfe", "UTF-16LE", 2},
                 {"\xfe\xff", "UTF-16BE", 2}};
    for (size_t i = 0; i < countof(marks); i++) {
        const bool whole = head.size >= marks[i].size;
        if ((!whole && last) || memcmp(head.data, marks[i].mark, whole ? marks[i].size : head.size) != 0) continue;
        if (whole) converter_begin(encoding, marks[i].name);
        return;
    }
    converter_begin(encoding, encoding->name);
}

static void carriages_replace(struct buf *text) {
    for (size_t i = 0; i < text->size; i++)
        if (text->data[i] == '\r') text->data[i] = '\n';
}

static struct bytes piece_read(struct encoding *encoding, struct bytes piece, bool last) {
    struct buf *text = &encoding->text, joined = encoding->kept;
    encoding->kept = (struct buf){0};
    text->size = 0;
    if (joined.size > 0) {
        buf_put(&joined, piece);
        piece = bytes_of_buf(&joined);
    }
    if (!encoding->begun && piece.size > 0) begin(encoding, piece, last);
    if (encoding->begun && !encoding->converts) {
        if (!encoding->carriage && !joined.data) return piece;
        buf_put(text, piece);
        piece.size = 0;
    }
    while (encoding->converts && piece.size > 0 && !text->failed) {
        const int error = convert(encoding->converter, &piece, text);
        if (error == 0 || (error == EINVAL && !last)) break;
        const size_t bad = encoding->unit < piece.size ? encoding->unit : piece.size;
        buf_put_u8(text, NO_CHARACTER);
        piece = bytes_of(piece.data + bad, piece.size - bad);
    }
    if (encoding->converts && last) (void)convert(encoding->converter, NULL, text);
    if (piece.size > 0) buf_put(&encoding->kept, piece);
    text->failed |= joined.failed || encoding->kept.failed;
    buf_free(&joined);
    if (encoding->carriage) carriages_replace(text);
    return bytes_of_buf(text);
}

struct bytes encoding_read(struct encoding *encoding, struct bytes piece) {
    return piece_read(encoding, piece, false);
}
struct bytes encoding_end(struct encoding *encoding) {
    return piece_read(encoding, bytes_of("", 0), true);
}
struct bytes encoding_whole(struct encoding *encoding, struct bytes input) {
    return piece_read(encoding, input, true);
}

/* A spreadsheet that ends its rows in a carriage return still has line feeds inside quoted cells. */
static bool carriage_ends_lines(struct bytes start, bool last) {
    bool quoted = false, fed = false, anywhere = false, outside = false;
    for (size_t i = 0; i < start.size; i++) {
        /* a carriage return that is the last byte so far proves nothing, because a line feed may follow in the next piece */
        const bool carriage = start.data[i] == '\r' && (last || i + 1 < start.size);
        if (start.data[i] == '\n' && !quoted) return false;
        quoted ^= start.data[i] == '"';
        fed |= start.data[i] == '\n';
        anywhere |= carriage;
        outside |= carriage && !quoted;
    }
    return fed ? outside : anywhere;
}

struct bytes encoding_lines(struct encoding *encoding, struct bytes start, bool last) {
    if (!carriage_ends_lines(start, last)) return start;
    encoding->carriage = true;
    if (start.data != encoding->text.data) {
        encoding->text.size = 0;
        buf_put(&encoding->text, start);
    }
    carriages_replace(&encoding->text);
    return bytes_of_buf(&encoding->text);
}

/* --- other bytes --- */

uint64_t encoding_fault_line(struct bytes text) {
    if (pack_utf8_valid(text)) return 0;
    uint64_t line = 1;
    while (text.size > 0 && pack_utf8_valid(fields_split(&text, '\n'))) line++;
    return line;
}

bool encoding_unmarked_wide(struct bytes text) {
    const uint8_t *c = text.data;
    return text.size >= 4 && ((c[0] && !c[1] && c[2] && !c[3]) || (!c[0] && c[1] && !c[2] && c[3]));
}

bool encoding_evident(struct bytes text) {
    bool ascii = true;
    for (size_t i = 0; ascii && i < text.size; i++) ascii = text.data[i] < 0x80;
    const bool shifts = ascii && text.size > 0 && memchr(text.data, '\033', text.size); /* as ISO-2022-JP does */
    return !shifts && pack_utf8_valid(text) && !encoding_unmarked_wide(text);
}

struct bytes encoding_legible(struct buf *room, struct bytes text, size_t (*sense)(struct bytes reading, void *context),
                              void *context) {
    size_t most = 0;
    bool chosen = false;
    if (pack_utf8_valid(text)) return text;
    encoding_load(false);
    for (const char *const *name = code_pages; *name; name++) {
        struct encoding encoding = {0};
        converter_begin(&encoding, *name);
        const struct bytes reading = encoding_whole(&encoding, text);
        const size_t made = encoding.text.failed ? 0 : sense(reading, context);
        if (!encoding.text.failed && (!chosen || made > most)) {
            buf_clear(room);
            buf_put(room, reading);
            most = made;
            chosen = true;
        }
        encoding_free(&encoding);
    }
    /* It may be UTF-8 after all, with a stray byte. */
    return !chosen || room->failed || sense(text, context) > most ? text : bytes_of_buf(room);
}
