#include "node/formats/text/wrapped.h"

#include "gossip/codec/pack.h"
#include "node/base/fields.h"
#include "node/base/texts.h"
#include "node/formats/text/encoding.h"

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
    for (size_t i = 0; i < sizeof pages / sizeof *pages; i++) {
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
