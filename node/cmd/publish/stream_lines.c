#define _GNU_SOURCE /* memrchr */
#include "node/cmd/publish/stream_lines.h"

#include "node/formats/misp/misp.h"
#include "node/formats/table/list.h"
#include "node/formats/text/blanks.h"

enum err stream_lines_init(struct stream_lines *lines, enum intake_format format, enum tlp tlp) {
    *lines = (struct stream_lines){.format = format, .tlp = tlp};
    return jsontree_init(&lines->tree);
}

void stream_lines_free(struct stream_lines *lines) {
    buf_free(&lines->text);
    encoding_free(&lines->encoding);
    jsontree_free(&lines->tree);
}

enum err stream_lines_feed(struct stream_lines *lines, struct bytes chunk) {
    struct buf *text = &lines->text;
    lines->ended = chunk.size == 0;
    chunk = lines->ended ? encoding_end(&lines->encoding) : encoding_read(&lines->encoding, chunk);
    if (lines->taken > 0) {
        memmove(text->data, text->data + lines->taken, text->size - lines->taken);
        text->size -= lines->taken;
        lines->open -= lines->taken;
        lines->taken = 0;
    }
    if (lines->open == 0 && text->size > STREAM_LINE_BYTES_MAX) {
        lines->dropped += text->size - 1;
        text->size = 1;
    }
    const uint8_t *end = chunk.size > 0 ? memrchr(chunk.data, '\n', chunk.size) : NULL;
    const size_t before = text->size;
    buf_put(text, chunk);
    if (text->failed || lines->encoding.text.failed) return ERR_MEMORY;
    if (end) lines->open = before + (size_t)(end - chunk.data) + 1;
    if (lines->ended) lines->open = text->size;
    return OK;
}

size_t stream_lines_waiting(const struct stream_lines *lines) { return lines->open - lines->taken; }

bool stream_lines_unended(const struct stream_lines *lines) { return lines->text.size > lines->open; }

/* Does the line look like JSON? A leading '[' is not enough, because "[2001:db8::1]" is an address. */
static bool json_begins(struct bytes line) {
    const struct bytes rest = blanks_off(bytes_of(line.data + 1, line.size - 1));
    return line.data[0] == '{' || (line.data[0] == '[' && rest.size > 0 && strchr("{]", rest.data[0]));
}

/* Classifies one line of the stream, and sets its *format. `whole` includes the line end, if there is one. */
static enum stream_kind kind_of(struct stream_lines *lines, struct bytes whole, enum intake_format *format) {
    const struct bytes line = blanks_off(whole);
    struct jsonwalk_fault fault;
    uint32_t root;
    bool more;
    *format = lines->format;
    if (whole.size > STREAM_LINE_BYTES_MAX) return STREAM_TOO_LONG;
    if (line.size == 0) return STREAM_BLANK;
    if (*format == INTAKE_AUTO) *format = !json_begins(line) ? INTAKE_LIST : misp_likely(line, &more) ? INTAKE_MISP : INTAKE_STIX;
    if (*format == INTAKE_MISP) return STREAM_MISP;
    if (*format == INTAKE_LIST && list_heads(line, lines->tlp)) return STREAM_HEADING;
    if (*format == INTAKE_LIST) return whole.data[whole.size - 1] == '\n' ? STREAM_VALUES : STREAM_CUT;
    jsontree_clear(&lines->tree);
    return jsontree_add(&lines->tree, line, &root, &fault) == OK ? STREAM_STIX : STREAM_BROKEN;
}

static struct bytes line_at(const struct stream_lines *lines, size_t at) {
    const uint8_t *start = lines->text.data + at, *end = memchr(start, '\n', lines->open - at);
    return bytes_of(start, end ? (size_t)(end - start) + 1 : lines->open - at);
}

bool stream_lines_next(struct stream_lines *lines, uint64_t lines_max, struct stream_part *out) {
    if (stream_lines_waiting(lines) == 0) return false;
    *out = (struct stream_part){.kind = STREAM_TOO_LONG, .text = line_at(lines, lines->taken), .lines = 1};
    if (lines->dropped == 0) out->kind = kind_of(lines, out->text, &out->format);
    while (out->kind <= STREAM_STIX && out->lines < lines_max && out->text.size < stream_lines_waiting(lines)) {
        const struct bytes line = line_at(lines, lines->taken + out->text.size);
        enum intake_format format;
        const enum stream_kind kind = kind_of(lines, line, &format);
        if (kind != out->kind && kind != STREAM_BLANK) break;
        out->text.size += line.size;
        out->lines++;
    }
    return true;
}

void stream_lines_take(struct stream_lines *lines, const struct stream_part *part) {
    lines->taken += part->text.size;
    lines->bytes_before += part->text.size + lines->dropped;
    lines->lines_before += part->lines;
    lines->dropped = 0;
}
