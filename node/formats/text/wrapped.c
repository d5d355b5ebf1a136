#define _GNU_SOURCE /* memmem */
#include "node/formats/text/wrapped.h"

#include "gossip/codec/pack.h"
#include "node/base/fields.h"
#include "node/base/texts.h"
#include "node/formats/text/encoding.h"
#include "node/formats/text/unescape.h"

#include <ctype.h>
#include <nettle/base64.h>
#include <sys/param.h>
#include <unictype.h>
#include <unistr.h>

#define SEAM_BYTES         40  /* on each side of a seam: a name, or a bank account in groups */
#define SEAM_WORD_BYTES    256 /* of the word that the line's end cuts */
#define BASE64_BYTES_LEAST 16
#define BASE64_LINE_LEAST  20 /* a shorter line is the last of its run */

static struct bytes from(struct bytes text, size_t at) { return bytes_of(text.data + at, text.size - at); }

/* --- characters --- */

static void characters_put(struct buf *out, struct bytes text) {
    for (size_t at = 0; at < text.size;) {
        size_t end = at;
        ucs4_t code;
        while (end < text.size && ((text.data[end] >= ' ' && text.data[end] < 0x7f) || text.data[end] == '\n')) end++;
        buf_put_raw(out, text.data + at, end - at);
        if (end == text.size) break;
        at = end + (size_t)u8_mbtouc(&code, text.data + end, text.size - end);
        const bool last = at == text.size || text.data[at] == '\n' || text.data[at] == '\r';
        if (code == '\r' || code == '\f' || code == '\v')
            buf_put_text(out, last ? "" : "\n");
        else if (code == 0x2010 || code == 0x2011 || (code == 0xad && last)) /* hyphens */
            buf_put_u8(out, '-');
        else if (code <= 0xa0 || code == 0xfffd)
            buf_put_u8(out, code == '\t' ? '\t' : ' ');
        else if (!uc_is_general_category(code, UC_FORMAT))
            buf_put_raw(out, text.data + end, at - end);
    }
}

void wrapped_plain(struct buf *out, struct bytes text) {
    static const char *const pages[] = {"windows-1252", "windows-1250", "windows-1251"};
    if (pack_utf8_valid(text)) {
        characters_put(out, text);
        return;
    }
    /* All lines in the first code page, so that they keep their neighbours; then only those that differ. */
    for (size_t i = 0; i < countof(pages); i++) {
        struct encoding encoding = {.name = pages[i]};
        for (struct bytes rest = text; rest.size > 0;) {
            const struct bytes line = fields_split(&rest, '\n');
            const bool utf8 = pack_utf8_valid(line);
            if (utf8 && i > 0) continue;
            characters_put(out, utf8 ? line : encoding_read(&encoding, line));
            buf_put_u8(out, '\n');
        }
        out->failed |= encoding.text.failed;
        encoding_free(&encoding);
    }
}

/* --- seams --- */

static bool is_letter(uint8_t byte) { return isalpha(byte) || byte >= 0x80; }

static struct bytes words_last(struct bytes line) {
    size_t at = line.size > SEAM_BYTES ? line.size - SEAM_BYTES : 0;
    while (at > 0 && line.data[at - 1] > ' ' && (line.size - at < SEAM_WORD_BYTES || (line.data[at] & 0xc0) == 0x80)) at--;
    return from(line, at);
}

static struct bytes words_first(struct bytes line) {
    size_t end = MIN(line.size, SEAM_BYTES);
    while (end < line.size && line.data[end] > ' ' && (end < SEAM_WORD_BYTES || (line.data[end] & 0xc0) == 0x80)) end++;
    return bytes_of(line.data, end);
}

static void seam_put(struct buf *out, struct bytes left, const char *glue, struct bytes right) {
    buf_put(out, left);
    buf_put_text(out, glue);
    buf_put(out, right);
    buf_put_text(out, "\n\n");
}

/* Two whole addresses of a list must not become a third. */
static bool digits_meet(struct bytes left, struct bytes right) {
    size_t start = left.size, end = 0;
    bool digit = false;
    while (start > 0 && isalnum(left.data[start - 1])) digit |= isdigit(left.data[--start]) != 0;
    while (end < right.size && isalnum(right.data[end])) digit |= isdigit(right.data[end++]) != 0;
    return digit && start < left.size && end > 0 && (start == 0 || left.data[start - 1] != '.');
}

static void seam_judge(struct buf *out, struct bytes left, struct bytes right) {
    const uint8_t last = left.data[left.size - 1], first = right.data[0];
    if (last == '-' && left.size > 1 && left.data[left.size - 2] > ' ') {
        seam_put(out, bytes_of(left.data, left.size - 1), "", right);
        seam_put(out, left, "", right);
    } else if (digits_meet(left, right)) {
        seam_put(out, left, " ", right);
        seam_put(out, left, "", right);
    } else if (last == ':' || last == '@' || first == '.' || first == '@' || (last == '.' && !isupper(first)) ||
               (is_letter(last) && is_letter(first) && !isupper(first))) {
        seam_put(out, left, "", right);
    }
}

void wrapped_seams(struct buf *out, struct bytes text) {
    for (struct bytes left = {}; text.size > 0;) {
        const struct bytes line = bytes_trimmed_of(fields_split(&text, '\n'), " \t>|");
        if (line.size > 0 && left.size > 0) seam_judge(out, words_last(left), words_first(line));
        if (line.size > 0 || !bytes_ends(left, "-")) left = line; /* a word may go on in the next column */
    }
}

/* --- folded lines (RFC 5545, 3.1; RFC 6350, 3.2; RFC 2849) --- */

static const uint8_t *find(struct bytes text, const char *part) {
    return text.size > 0 ? memmem(text.data, text.size, part, strlen(part)) : NULL;
}

void wrapped_unfolded(struct buf *out, struct bytes text) {
    if (!find(text, "\n ") && !find(text, "\n\t")) return;
    if (!find(text, "BEGIN:V") && !find(text, "begin:v") && !find(text, "\ndn: ") && !bytes_begins(text, "dn: ")) return;
    while (text.size > 0) {
        struct bytes line = fields_split(&text, '\n');
        const bool folded = bytes_begins(text, " ") || bytes_begins(text, "\t");
        line.size -= bytes_ends(line, "\r");
        buf_put(out, line);
        if (folded) text = from(text, 1);
        if (!folded) buf_put_u8(out, '\n');
    }
}

/* --- spans --- */

struct spans {
    struct buf *out;
    unsigned paragraphs; /* that are open */
    struct bytes height; /* of SVG's last line */
    bool closed;         /* an element was closed since the last word */
    bool spanned;        /* the last tag was a span's, beside which blanks count */
    bool tagged, joined; /* a tag stands behind the last word; one has stood within a line */
};

static bool is_named(struct bytes name, const char *names) {
    for (struct bytes rest = bytes_of_text(names); rest.size > 0;)
        if (bytes_equal(fields_split(&rest, ' '), name)) return true;
    return false;
}

/* `name` is such as "y=". Empty: it is absent. */
static struct bytes attribute_of(struct bytes tag, const char *name) {
    for (const uint8_t *at; (at = find(tag, name)) != NULL;) {
        const bool whole = at > tag.data && at[-1] <= ' ';
        tag = from(tag, (size_t)(at - tag.data) + strlen(name));
        if (!whole || tag.size == 0) continue;
        struct bytes value = from(tag, 1);
        return fields_split(&value, (char)tag.data[0]);
    }
    return (struct bytes){};
}

static void line_end(struct buf *out) {
    if (out->size > 0 && out->data[out->size - 1] != '\n') buf_put_u8(out, '\n');
}

/* SVG has no paragraphs: a span begins a line if it stands at another height. */
static bool begins_line(struct spans *spans, struct bytes tag) {
    const struct bytes height = attribute_of(tag, "y="), before = spans->height;
    if (height.size > 0) spans->height = height;
    return bytes_trimmed_of(attribute_of(tag, "dy="), "0. emxp").size > 0 || (height.size > 0 && !bytes_equal(height, before));
}

/* `tag` stands between "<" and ">". Outside a paragraph, neighbouring elements are two fields, and not one word. */
static void tag_take(struct spans *spans, struct bytes tag) {
    const bool closes = bytes_begins(tag, "/"), empty = bytes_ends(tag, "/");
    size_t start = closes, end = start;
    for (; end < tag.size && tag.data[end] > ' ' && tag.data[end] != '/'; end++)
        if (tag.data[end] == ':') start = end + 1;
    const struct bytes name = bytes_of(tag.data + start, end - start);
    const bool paragraph = is_named(name, "p h si text para flowPara");
    const bool moved = !closes && is_named(name, "text tspan") && begins_line(spans, tag);
    if (paragraph && !empty && (!closes || spans->paragraphs > 0)) spans->paragraphs += closes ? -1u : 1;
    if (paragraph || moved || is_named(name, "br cr line-break annotation note note-body creator date title desc") ||
        (!closes && spans->closed && spans->paragraphs == 0))
        line_end(spans->out);
    if (empty && is_named(name, "s tab")) buf_put_u8(spans->out, ' ');
    if (bytes_equal_text(name, "noBreakHyphen")) buf_put_u8(spans->out, '-');
    spans->closed |= closes || empty;
    spans->spanned = is_named(name, "span tspan a");
}

static void words_take(struct spans *spans, struct bytes words) {
    struct buf *out = spans->out;
    if (words.size == 0) return;
    if (bytes_trimmed_of(words, " \t\r\n").size == 0) { /* with a line's end, it only indents the tags */
        if (spans->spanned || !find(words, "\n")) buf_put_u8(out, ' ');
        return;
    }
    spans->joined |= spans->tagged && out->size > 0 && out->data[out->size - 1] != '\n';
    spans->tagged = spans->closed = false;
    for (size_t taken; words.size > 0; words = from(words, taken)) {
        taken = words.data[0] == '&' ? unescape_entity(out, words) : 0;
        if (taken == 0) buf_put_u8(out, words.data[taken++]);
    }
}

void wrapped_spans(struct buf *out, struct bytes text) {
    struct buf lines = {};
    struct spans spans = {.out = &lines};
    if (!find(text, "</")) return;
    while (text.size > 0) {
        words_take(&spans, fields_split(&text, '<'));
        const bool data = bytes_begins(text, "![CDATA["), comment = bytes_begins(text, "!--");
        const char *ending = data ? "]]>" : comment ? "-->" : ">";
        const uint8_t *end = find(text, ending);
        if (!end) break;
        const struct bytes tag = bytes_of(text.data, (size_t)(end - text.data));
        spans.tagged = true;
        if (data) words_take(&spans, from(tag, strlen("![CDATA[")));
        if (!data && !comment) tag_take(&spans, tag);
        spans.tagged = true;
        text = from(text, tag.size + strlen(ending));
    }
    if (spans.joined) buf_put(out, bytes_of_buf(&lines));
    out->failed |= lines.failed;
    buf_free(&lines);
}

/* --- escapes --- */

static bool digits_read(uint32_t *out, struct bytes text, size_t at, size_t count) {
    *out = 0;
    for (size_t i = at; i < at + count; i++) {
        if (i >= text.size || hex_digit_value(text.data[i]) < 0) return false;
        *out = *out << 4 | (uint32_t)hex_digit_value(text.data[i]);
    }
    return true;
}

/* Appends what the front of `text` stands for, and returns its size. A text within a text doubles the backslashes, so all of them
   count as one. */
static size_t escape_take(struct buf *out, struct bytes text, bool *undone) {
    uint8_t utf8[6];
    uint32_t code;
    size_t at = 1;
    while (text.data[0] == '\\' && at < text.size && text.data[at] == '\\') at++;
    const uint8_t sign = text.data[0] == '%' ? '%' : at < text.size ? text.data[at] : 0;
    const size_t digits = sign == 'u' ? 4 : sign == 'x' || text.data[0] == '%' ? 2 : 0, first = at + (text.data[0] != '%');
    const bool number = digits > 0 && digits_read(&code, text, first, digits);
    if (!number && !(sign && strchr("nNrt/,;", sign))) {
        buf_put_raw(out, text.data, at);
        return at;
    }
    *undone = true;
    if (!number) buf_put_u8(out, sign == 't' ? '\t' : sign == 'r' ? '\r' : isalpha(sign) ? '\n' : sign);
    if (number && digits == 2) buf_put_u8(out, (uint8_t)code);
    if (number && digits == 4) buf_put_raw(out, utf8, (size_t)MAX(u8_uctomb(utf8, code, sizeof utf8), 0));
    return number ? first + digits : at + 1;
}

void wrapped_escaped(struct buf *whole, struct buf *changed, struct bytes text, bool log) {
    bool any = false;
    if (!find(text, "\\") && !find(text, "%")) return;
    while (text.size > 0) {
        struct bytes line = fields_split(&text, '\n');
        const size_t start = whole->size;
        bool undone = false;
        while (line.size > 0) {
            size_t size = 0;
            while (size < line.size && line.data[size] != '\\' && line.data[size] != '%') size++;
            buf_put_raw(whole, line.data, size);
            line = from(line, size < line.size ? size + escape_take(whole, from(line, size), &undone) : size);
        }
        buf_put_u8(whole, '\n');
        any |= undone;
        if (!undone || whole->failed) continue;
        line = from(bytes_of_buf(whole), start);
        bool wanted = !log;
        for (size_t at = 0; !wanted && at < line.size; at++) wanted = line.data[at] >= 0x80;
        if (wanted) buf_put(changed, line);
    }
    if (!any) whole->size = 0;
}

/* --- quoted-printable (RFC 2045, 6.7) --- */

static int escape_at(struct bytes line, size_t at) {
    if (line.size - at < 3 || line.data[at] != '=' || islower(line.data[at + 1]) || islower(line.data[at + 2])) return -1;
    const int high = hex_digit_value(line.data[at + 1]), low = hex_digit_value(line.data[at + 2]);
    return high < 0 || low < 0 ? -1 : high << 4 | low;
}

/* A log's "port=80" is no escape, so one of them needs a letter. */
static bool is_quoted(struct bytes line) {
    for (size_t at = 0; at < line.size; at++)
        if (line.data[at] == '=' && escape_at(line, at) >= ' ' && (isalpha(line.data[at + 1]) || isalpha(line.data[at + 2])))
            return true;
    return bytes_ends(line, "=");
}

void wrapped_quoted(struct buf *out, struct bytes text) {
    if (text.size == 0 || !memchr(text.data, '=', text.size)) return;
    for (bool going_on = false; text.size > 0;) {
        const struct bytes line = fields_split(&text, '\n');
        if (!going_on && !is_quoted(line)) continue;
        going_on = bytes_ends(line, "=");
        for (size_t at = 0; at < line.size - going_on; at++) {
            const int byte = escape_at(line, at);
            buf_put_u8(out, byte < 0 ? line.data[at] : (uint8_t)byte);
            at += byte < 0 ? 0 : 2;
        }
        if (!going_on) buf_put_u8(out, '\n');
    }
}

/* --- Base64 --- */

static size_t base64_size(struct bytes text) {
    static const bool digits[256] = {['0' ... '9'] = true, ['A' ... 'Z'] = true, ['a' ... 'z'] = true, ['+'] = true, ['/'] = true};
    size_t size = 0;
    while (size < text.size && digits[text.data[size]]) size++;
    return size;
}

static void base64_put(struct buf *out, struct base64_decode_ctx *decoder, struct bytes digits) {
    size_t size = 0;
    if (!buf_reserve(out, BASE64_DECODE_LENGTH(digits.size))) return;
    if (base64_decode_update(decoder, &size, out->data + out->size, digits.size, (const char *)digits.data)) out->size += size;
}

bool wrapped_base64(struct buf *out, struct bytes *text) {
    struct base64_decode_ctx decoder;
    size_t size;
    while ((size = base64_size(*text)) < BASE64_BYTES_LEAST && size < text->size) *text = from(*text, size + 1);
    if (size < BASE64_BYTES_LEAST) return false;
    buf_clear(out);
    base64_decode_init(&decoder);
    for (const size_t width = size;; size = base64_size(*text)) {
        base64_put(out, &decoder, bytes_of(text->data, size));
        *text = from(*text, size);
        if (bytes_begins(*text, "\\/")) { /* as JSON may write a slash */
            *text = from(*text, 1);
            continue;
        }
        /* The lines of one run are equally long, and hold whole groups of four. */
        if (size != width || size < BASE64_LINE_LEAST || size % 4 != 0 || !bytes_begins(*text, "\n")) return true;
        while (text->size > 0 && strchr("\n \t>", text->data[0])) *text = from(*text, 1);
    }
}
