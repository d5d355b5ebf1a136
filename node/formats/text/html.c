#define _GNU_SOURCE /* memmem, strcasestr */
#include "node/formats/text/html.h"

#include "node/formats/text/unescape.h"

#include <strings.h>

static bool is_blank(uint8_t byte) { return byte <= ' '; }

static bool opens(struct bytes text, const char *start) {
    return text.size >= strlen(start) && strncasecmp((const char *)text.data, start, strlen(start)) == 0;
}

bool html_likely(struct bytes text) {
    char head[1025];
    size_t size = text.size < sizeof head - 1 ? text.size : sizeof head - 1;
    if (size > 0) memcpy(head, text.data, size);
    head[size] = 0;
    return strcasestr(head, "<html") || strcasestr(head, "<!doctype html") || strcasestr(head, "<body");
}

struct bytes html_title(struct bytes page) {
    for (size_t at = 0; at < page.size; at++) {
        if (page.data[at] != '<' || !opens(bytes_of(page.data + at, page.size - at), "<title")) continue;
        const uint8_t *end = memchr(page.data + at + 1, '<', page.size - at - 1);
        return bytes_of(page.data + at + strlen("<title"), (end ? (size_t)(end - page.data) : page.size) - at - strlen("<title"));
    }
    return bytes_of(NULL, 0);
}

static bool named(struct bytes tag, const char *name) {
    size_t size = strlen(name);
    return tag.size >= size && strncasecmp((const char *)tag.data, name, size) == 0 &&
           (tag.size == size || is_blank(tag.data[size]) || tag.data[size] == '/');
}

static bool is_inline(struct bytes tag) {
    static const char *const names[] = {"a",   "b",   "i",   "u",    "em",   "strong", "code", "span",
                                        "wbr", "sub", "sup", "mark", "font", "tt",     "small"};
    if (tag.size > 0 && tag.data[0] == '/') tag = bytes_of(tag.data + 1, tag.size - 1);
    for (size_t i = 0; i < sizeof names / sizeof *names; i++)
        if (named(tag, names[i])) return true;
    return false;
}

static struct bytes name_at(struct bytes page, size_t at) {
    size_t end = at;
    while (end < page.size && page.data[end] != '>' && !is_blank(page.data[end])) end++;
    return bytes_of(page.data + at, end - at);
}

/* Skips an HTML tag, and returns the offset after it. For elements whose content is not text (script, style, head), skips the whole
   element. */
static size_t tag_skip(struct bytes page, size_t at, struct buf *out) {
    static const char *const silent[] = {"script", "style", "head"};
    struct bytes rest = bytes_of(page.data + at + 1, page.size - at - 1);
    if (rest.size >= 3 && memcmp(rest.data, "!--", 3) == 0) {
        const uint8_t *end = memmem(rest.data, rest.size, "-->", 3);
        return end ? (size_t)(end - page.data) + 3 : page.size;
    }
    const uint8_t *close = memchr(rest.data, '>', rest.size);
    if (!close) return page.size;
    struct bytes tag = bytes_of(rest.data, (size_t)(close - rest.data));
    /* put a space before a superscript, so that a footnote's number does not join the value before it */
    if (named(tag, "sup")) buf_put_u8(out, ' ');
    if (!is_inline(tag)) buf_put_u8(out, '\n');
    for (size_t i = 0; i < sizeof silent / sizeof *silent; i++) {
        if (!named(tag, silent[i])) continue;
        for (const uint8_t *end = close; (end = memmem(end, (size_t)(page.data + page.size - end), "</", 2)) != NULL; end += 2)
            if (named(name_at(page, (size_t)(end - page.data) + 2), silent[i])) return (size_t)(end - page.data);
        return page.size;
    }
    return (size_t)(close - page.data) + 1;
}

/* Appends the character or entity at the front of the text, and returns its size there. */
static size_t character_put(struct buf *out, struct bytes text) {
    const size_t taken = text.data[0] == '&' ? unescape_entity(out, text) : 0;
    if (taken == 0) buf_put_u8(out, text.data[0]);
    return taken > 0 ? taken : 1;
}

/* Appends the web address that the attribute's value begins with, as a browser reads it: without line ends inside. */
static bool address_put(struct buf *out, struct bytes value) {
    uint8_t quote = 0;
    while (value.size > 0 && (is_blank(value.data[0]) || (!quote && (value.data[0] == '"' || value.data[0] == '\'')))) {
        if (!is_blank(value.data[0])) quote = value.data[0];
        value = bytes_of(value.data + 1, value.size - 1);
    }
    if (!opens(value, "http") && !opens(value, "ftp:") && !opens(value, "mailto:")) return false;
    for (size_t at = 0; at < value.size && value.data[at] != '>' && value.data[at] != quote;) {
        if (!quote && is_blank(value.data[at])) break;
        at += value.data[at] < ' ' ? 1 : character_put(out, bytes_of(value.data + at, value.size - at));
    }
    buf_put_text(out, "\n\n");
    return true;
}

/* Appends where a tag leads. False: nowhere. */
static bool target_put(struct buf *out, struct bytes tag) {
    static const char *const names[] = {"href", "src", "action", "background"};
    for (size_t at = 1; at < tag.size; at++)
        for (size_t i = 0; is_blank(tag.data[at - 1]) && i < sizeof names / sizeof *names; i++) {
            size_t end = at + strlen(names[i]);
            if (!opens(bytes_of(tag.data + at, tag.size - at), names[i])) continue;
            while (end < tag.size && is_blank(tag.data[end])) end++;
            if (end < tag.size && tag.data[end] == '=' && address_put(out, bytes_of(tag.data + end + 1, tag.size - end - 1)))
                return true;
        }
    return false;
}

/* Takes back a link's text, which began at `from`, if it is a web address. */
static void disguise_drop(struct buf *out, size_t from) {
    while (from < out->size && is_blank(out->data[from])) from++;
    if (from >= out->size) return;
    const struct bytes shown = bytes_of(out->data + from, out->size - from);
    const bool address = opens(shown, "http://") || opens(shown, "https://") || opens(shown, "www.");
    if (address && !memchr(shown.data, '[', shown.size)) out->size = from;
}

void html_text(struct buf *out, struct bytes page, bool links) {
    struct buf targets = {0};
    size_t shown = SIZE_MAX; /* where the open link's text begins in `out` */
    for (size_t at = 0; at < page.size;) {
        if (page.data[at] != '<') {
            at += character_put(out, bytes_of(page.data + at, page.size - at));
            continue;
        }
        const size_t behind = tag_skip(page, at, out);
        const uint8_t *close = links ? memchr(page.data + at, '>', behind - at) : NULL;
        const struct bytes tag = bytes_of(page.data + at + 1, close ? (size_t)(close - page.data) - at - 1 : 0);
        if (target_put(&targets, tag) && named(tag, "a")) shown = out->size;
        if (named(tag, "/a")) {
            disguise_drop(out, shown);
            shown = SIZE_MAX;
        }
        at = behind > at ? behind : at + 1;
    }
    if (targets.size > 0) buf_put_text(out, "\n\n");
    buf_put(out, bytes_of_buf(&targets));
    out->failed |= targets.failed;
    buf_free(&targets);
}
