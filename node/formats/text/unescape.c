#define _GNU_SOURCE /* makes the C library declare memmem */
#include "node/formats/text/unescape.h"

#include "crypto/units.h"
#include "node/base/texts.h"

#include <unistr.h>

#define ESC                0x1b
#define SEQUENCE_BYTES_MAX 64 /* size limit of a terminal escape sequence */

/* One escape: its size, and the character that it stands for. Size 0: there is none. */
struct escape {
    size_t size;
    uint32_t character; /* the code point that the escape stands for; 0: it is dropped */
    bool byte;          /* `character` is not a code point but one raw byte of a UTF-8 sequence */
};

static struct bytes from(struct bytes text, size_t at) { return bytes_of(text.data + at, text.size - at); }
static bool digit(uint8_t c) { return c >= '0' && c <= '9'; }
static bool letter(uint8_t c) { return (c | 0x20) >= 'a' && (c | 0x20) <= 'z'; }

/* Parses exactly `count` digits at `at`, in this base. */
static bool number(uint32_t *out, struct bytes text, size_t at, size_t count, unsigned base) {
    *out = 0;
    if (at + count > text.size) return false;
    for (size_t i = at; i < at + count; i++) {
        uint8_t c = text.data[i];
        unsigned value = digit(c) ? c - (unsigned)'0' : letter(c) ? (c | 0x20u) - 'a' + 10 : base;
        if (value >= base) return false;
        *out = *out * base + value;
    }
    return true;
}

static void escape_put(struct buf *out, struct escape escape) {
    uint8_t utf8[6] = {(uint8_t)escape.character};
    if (escape.character == 0) return;
    int size = escape.byte ? 1 : u8_uctomb(utf8, escape.character, sizeof utf8);
    if (size <= 0 || (escape.character < ' ' && escape.character != ESC))
        buf_put_u8(out, ' ');
    else
        buf_put_raw(out, utf8, (size_t)size);
}

/* Makes an escape for this code point. An escaped zero becomes a space, so that it separates values as other control characters
   do. */
static struct escape character(size_t size, uint32_t code) { return (struct escape){size, code ? code : ' ', false}; }

/* --- parsers for each kind of escape at the start of a text --- */

static struct escape backslash(struct bytes text) {
    uint32_t code;
    uint8_t next = text.size > 1 ? text.data[1] : 0;
    if (next == 'u' && number(&code, text, 2, 4, 16)) return character(6, code);
    if (next == 'x' && number(&code, text, 2, 2, 16)) return (struct escape){4, code ? code : ' ', true};
    if (number(&code, text, 1, 3, 8) && code <= ' ') return character(4, code);
    if (bytes_begins(text, "\\e[")) return character(2, ESC);
    if (next && strchr("ntrbf", next)) return character(2, ' ');
    return next && strchr("\\/\"'=|],", next) ? character(2, next) : (struct escape){0};
}

/* Parses a terminal escape sequence: ESC [, parameters, and a letter (ECMA-48 5.4). */
static struct escape terminal(struct bytes text) {
    if (bytes_begins(text, "\x1b(B")) return (struct escape){.size = 3};
    for (size_t i = 2; bytes_begins(text, "\x1b[") && i < text.size && i < SEQUENCE_BYTES_MAX && text.data[i] >= ' '; i++)
        if (text.data[i] >= '@') return (struct escape){i + 1, strchr("mK", text.data[i]) ? 0 : ' ', false};
    return (struct escape){0};
}

static struct escape entity(struct bytes text) {
    static const struct {
        const char *name;
        char text;
    } known[] = {{"&amp;", '&'},   {"&lt;", '<'},   {"&gt;", '>'},     {"&quot;", '"'},
                 {"&apos;", '\''}, {"&nbsp;", ' '}, {"&period;", '.'}, {"&colon;", ':'}};
    uint32_t code;
    const uint8_t *end = memchr(text.data, ';', text.size < 10 ? text.size : 10);
    size_t size = end ? (size_t)(end - text.data) + 1 : 0;
    for (size_t i = 0; end && i < countof(known); i++)
        if (bytes_begins(text, known[i].name)) return character(size, (uint8_t)known[i].text);
    if (size < 4 || text.data[1] != '#') return (struct escape){0};
    size_t first = (text.data[2] | 0x20) == 'x' ? 3 : 2;
    return number(&code, text, first, size - 1 - first, first == 3 ? 16 : 10) ? character(size, code) : (struct escape){0};
}

/* Parses a label length such as "(12)" in a name of Windows' DNS log. Returns the size of that text in bytes, and the number in
   *length. */
static size_t label_mark(struct bytes text, uint32_t *length) {
    for (size_t digits = 1; digits <= 2 && bytes_begins(text, "("); digits++)
        if (number(length, text, 1, digits, 10) && bytes_begins(from(text, 1 + digits), ")")) return digits + 2;
    return 0;
}

/* Some logs write DNS names with the length of each label in place of the dots: (4)name(3)org(0). Recognises such a length at `at`:
   either one that fits its label and is followed by another length, or the final (0). */
static struct escape dns_label(struct bytes line, size_t at) {
    uint32_t length = 0, next;
    const size_t size = label_mark(from(line, at), &length);
    const bool inside = at > 0 && (letter(line.data[at - 1]) || digit(line.data[at - 1]) || line.data[at - 1] == '-');
    if (size == 0 || length > DOMAIN_LABEL_BYTES_MAX || at + size + length > line.size) return (struct escape){0};
    if (length == 0) return inside ? character(size, ' ') : (struct escape){0};
    const struct bytes behind = from(line, at + size + length);
    if (!label_mark(behind, &next) && !bytes_begins(behind, "[C")) return (struct escape){0};
    return character(size, inside ? '.' : ' ');
}

/* Decides whether to drop the zero byte at `at`. It is dropped if every other byte around it is zero, as in UTF-16 text that was
   appended to a log in another encoding. */
static struct escape zero(struct bytes line, size_t at) {
    bool alone = at > 0 && at + 1 < line.size && line.data[at - 1] && line.data[at + 1];
    bool alternating = (at >= 2 && !line.data[at - 2]) || (at + 2 < line.size && !line.data[at + 2]);
    return (struct escape){.size = alone && alternating};
}

static struct escape escape_at(struct bytes line, size_t at, bool backslashes) {
    const struct bytes rest = from(line, at);
    uint32_t code;
    switch (line.data[at]) {
    case '\\': return backslashes ? backslash(rest) : (struct escape){0};
    case ESC: return terminal(rest);
    case '&': return entity(rest);
    case '(': return dns_label(line, at);
    case 0: return zero(line, at);
    case '#': return number(&code, rest, 1, 3, 8) && code < ' ' ? character(4, code) : (struct escape){0};
    case '[':
        /* "[**]" separates the fields of Suricata's http.log, so it becomes a space */
        if (bytes_begins(rest, "[**]")) return character(4, ' ');
        return bytes_begins(rest, "[.]") || bytes_begins(rest, "[:]") || bytes_begins(rest, "[@]") ? character(3, rest.data[1])
                                                                                                   : (struct escape){0};
    default: return (struct escape){0};
    }
}

/* --- lines --- */

enum unescape_backslashes unescape_backslashes(struct bytes line, bool inner) {
    bool any = false, path = false, typical = false;
    if (line.size == 0) line = bytes_of_text(""); /* an empty line's data pointer may be null, so replace it with a valid one */
    for (const uint8_t *at, *next = line.data, *end = next + line.size;
         next < end && (at = memchr(next, '\\', (size_t)(end - next)));) {
        const struct escape escape = backslash(bytes_of(at, (size_t)(end - at)));
        const size_t before = (size_t)(at - line.data);
        bool drive = before >= 2 && at[-1] == ':' && letter(at[-2]) && (before == 2 || !(letter(at[-3]) || digit(at[-3])));
        any = any || escape.size > 0;
        path = path || escape.size == 0 || (drive && at[1] != '\\');
        typical = typical || escape.size > 2 || (escape.size == 2 && (at[1] == '"' || at[1] == '/')) ||
                  bytes_begins(bytes_of(at, (size_t)(end - at)), "\\r\\n");
        next = at + (escape.size > 0 ? escape.size : 1);
    }
    /* a brace between two quotes shows that the line had JSON nested in a JSON string, so the backslashes left after undoing one
       layer of escapes are escapes too */
    if (any && inner && !typical) typical = memmem(line.data, line.size, "\"{\"", 3) != NULL;
    return !any ? UNESCAPE_NONE : path || (inner && !typical) ? UNESCAPE_GUESS : UNESCAPE_SURE;
}

bool unescape_line(struct buf *out, struct bytes line, bool backslashes) {
    static const bool begins[256] = {
        ['\\'] = true, [ESC] = true, ['&'] = true, ['('] = true, [0] = true, ['#'] = true, ['['] = true};
    static const char marks[] = "\\\x1b&(#["; /* bytes that can begin an escape; the terminating zero is one of them */
    size_t copied = 0, first = line.size;
    /* Most lines have no escapes, which memchr finds out several times faster than a loop. */
    for (size_t i = 0; i < sizeof marks && first > 0; i++) {
        const uint8_t *mark = memchr(line.data, marks[i], first);
        if (mark) first = (size_t)(mark - line.data);
    }
    for (size_t at = first; at < line.size; at++) {
        if (!begins[line.data[at]]) continue;
        const struct escape escape = escape_at(line, at, backslashes);
        if (escape.size == 0) continue;
        if (copied == 0) buf_clear(out);
        buf_put_raw(out, line.data + copied, at - copied);
        escape_put(out, escape);
        copied = at + escape.size;
        at = copied - 1;
    }
    if (copied > 0) buf_put(out, from(line, copied));
    return copied > 0;
}

size_t unescape_entity(struct buf *out, struct bytes text) {
    const struct escape escape = entity(text);
    escape_put(out, escape);
    return escape.size;
}

/* --- parameters of URLs --- */

static bool parts_parameters(uint8_t c) { return c <= ' ' || strchr("&=?\"'<>|", c); }

/* Finds the first escape in a URL parameter; null: there is none. *mark gets the escape character: '%', or Proofpoint's '-'. */
static const uint8_t *parameter_find(struct bytes text, uint8_t *mark) {
    const uint8_t *end = text.data + text.size, *at = text.data;
    uint32_t code;
    if (!at) return NULL;
    while (at < end && (at = memchr(at, '%', (size_t)(end - at))) && !number(&code, bytes_of(at, (size_t)(end - at)), 1, 2, 16))
        at++;
    if (!at) at = end;
    const uint8_t *wrapped =
        memchr(text.data, '_', (size_t)(at - text.data)) ? memmem(text.data, (size_t)(at - text.data), "-3A__", 5) : NULL;
    *mark = wrapped ? '-' : '%';
    return wrapped ? wrapped : at < end ? at : NULL;
}

/* Returns where to start decoding the text around a percent escape: at the start of the query parameter's value that contains it.
   If the escape is in the path of a URL that is not such a value, only its path segment is decoded, because decoding all escapes
   would make a different URL. */
static const uint8_t *parameter_start(struct bytes text, const uint8_t *escape) {
    const uint8_t *start = escape, *segment = NULL;
    for (; start > text.data && !parts_parameters(start[-1]); start--)
        if (start[-1] == '/' && !segment) segment = start;
    if (!segment) return start;
    if (start == text.data || start[-1] != '=') return segment;
    const uint8_t *key = start - 1;
    while (key > text.data && !parts_parameters(key[-1])) key--;
    return key > text.data && (key[-1] == '?' || key[-1] == '&') ? start : segment;
}

bool unescape_parameter(struct buf *out, struct bytes *text) {
    uint8_t mark;
    uint32_t code;
    const uint8_t *start = text->size > 0 ? parameter_find(*text, &mark) : NULL;
    if (!start) return false;
    start = parameter_start(*text, start);
    buf_clear(out);
    size_t at = (size_t)(start - text->data);
    for (; at < text->size && !parts_parameters(text->data[at]); at++) {
        const uint8_t c = text->data[at];
        const bool escaped = c == mark && number(&code, *text, at + 1, 2, 16);
        buf_put_u8(out, escaped ? (uint8_t)code : mark == '-' && c == '_' ? '/' : c);
        if (escaped) at += 2;
    }
    *text = from(*text, at);
    return true;
}
