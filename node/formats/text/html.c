#define _GNU_SOURCE /* memmem, strcasestr */
#include "node/formats/text/html.h"

#include "node/base/texts.h"
#include "node/formats/text/link.h"
#include "node/formats/text/unescape.h"

#include <ctype.h>
#include <strings.h>

static bool is_blank(uint8_t byte) { return byte <= ' '; }

bool html_likely(struct bytes text) {
    char head[1025];
    size_t size = text.size < sizeof head - 1 ? text.size : sizeof head - 1;
    if (size > 0) memcpy(head, text.data, size);
    head[size] = 0;
    return strcasestr(head, "<html") || strcasestr(head, "<!doctype html") || strcasestr(head, "<body");
}

struct bytes html_title(struct bytes page) {
    for (size_t at = 0; at < page.size; at++) {
        if (page.data[at] != '<' || !bytes_begins_any_case(bytes_of(page.data + at, page.size - at), "<title")) continue;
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
    static const char *const names[] = {"a",   "b",   "i",    "u",    "em", "strong", "code", "span", "wbr",
                                        "sub", "sup", "mark", "font", "tt", "small",  "s",    "del",  "strike"};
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

struct walking {
    struct html_reading how;
    struct bytes page;
    struct buf *out;
    struct buf targets, base, value;
    size_t shown;         /* where the open link's text begins in `out`; SIZE_MAX: none is open */
    size_t struck;        /* likewise for text that is struck through, */
    struct bytes striker; /* and the name of the element that does it */
    uint64_t relative, struck_count;
};

/* --- tags --- */

/* The offset of the ">" that ends the tag at `at`, or the page's size. One inside a quoted value ends nothing. */
static size_t tag_end(struct bytes page, size_t at) {
    for (bool value = false; at < page.size && page.data[at] != '>'; at++) {
        const uint8_t c = page.data[at];
        const uint8_t *quote = value && (c == '"' || c == '\'') ? memchr(page.data + at + 1, c, page.size - at - 1) : NULL;
        if (quote) at = (size_t)(quote - page.data);
        value = c == '=' || (value && is_blank(c));
    }
    return at;
}

/* For an element whose content is no text, the offset of its end tag; otherwise `at`. */
static size_t content_skip(struct bytes page, struct bytes tag, size_t at) {
    static const char *const silent[] = {"script", "style", "title"};
    for (size_t i = 0; i < sizeof silent / sizeof *silent; i++) {
        if (!named(tag, silent[i])) continue;
        for (const uint8_t *end = page.data + at; (end = memmem(end, (size_t)(page.data + page.size - end), "</", 2)) != NULL;
             end += 2)
            if (named(name_at(page, (size_t)(end - page.data) + 2), silent[i])) return (size_t)(end - page.data);
        return page.size;
    }
    return at;
}

/* Appends the character or entity at the front of the text, and returns its size there. */
static size_t character_put(struct buf *out, struct bytes text) {
    const size_t taken = text.data[0] == '&' ? unescape_entity(out, text) : 0;
    if (taken == 0) buf_put_u8(out, text.data[0]);
    return taken > 0 ? taken : 1;
}

/* Takes the next attribute off a tag, and decodes its value. The tag's own name counts as the first. */
static bool attribute_next(struct bytes *tag, struct bytes *name, struct buf *value) {
    size_t at = 0;
    while (at < tag->size && (is_blank(tag->data[at]) || tag->data[at] == '/')) at++;
    if (at == tag->size) return false;
    *name = bytes_of(tag->data + at++, 1);
    for (; at < tag->size && !is_blank(tag->data[at]) && tag->data[at] != '/' && tag->data[at] != '='; at++) name->size++;
    while (at < tag->size && is_blank(tag->data[at])) at++;
    buf_clear(value);
    if (at < tag->size && tag->data[at] == '=') {
        while (++at < tag->size && is_blank(tag->data[at])) continue;
        const uint8_t quote = at < tag->size && (tag->data[at] == '"' || tag->data[at] == '\'') ? tag->data[at++] : 0;
        while (at < tag->size && (quote ? tag->data[at] != quote : !is_blank(tag->data[at])))
            at += character_put(value, bytes_of(tag->data + at, tag->size - at));
        at += at < tag->size;
    }
    *tag = bytes_of(tag->data + at, tag->size - at);
    return true;
}

/* The rest of the text behind the word, in any case; null data: the text lacks it. */
static struct bytes behind(struct bytes text, const char *word) {
    for (size_t at = 0; at < text.size; at++)
        if (bytes_begins_any_case(bytes_of(text.data + at, text.size - at), word))
            return bytes_of(text.data + at + strlen(word), text.size - at - strlen(word));
    return bytes_of(NULL, 0);
}

/* The address that an attribute has; empty: none. "0; url='...'" sends the browser on. */
static struct bytes target_of(const struct walking *walking, struct bytes tag, struct bytes name, struct bytes value) {
    const bool loads = named(name, "src") || named(name, "background") || named(name, "poster") || named(name, "data");
    if (named(tag, "meta") && named(name, "content") && value.size > 0 && isdigit(value.data[0])) {
        value = behind(value, "url");
        while (value.size > 0 && (is_blank(value.data[0]) || strchr("='\"", value.data[0])))
            value = bytes_of(value.data + 1, value.size - 1);
        while (value.size > 0 && strchr("'\"", value.data[value.size - 1])) value.size--;
        return value;
    }
    if (!walking->how.mail && (named(tag, "link") || (loads && !named(tag, "iframe") && !named(tag, "frame"))))
        return bytes_of(NULL, 0);
    const bool leads = named(name, "href") || named(name, "xlink:href") || named(name, "action") || named(name, "formaction");
    return loads || leads ? value : bytes_of(NULL, 0);
}

/* Takes back a link's text, which began at `from`, if it is a web address. */
static void disguise_drop(struct buf *out, size_t from) {
    while (from < out->size && is_blank(out->data[from])) from++;
    if (from >= out->size) return;
    const struct bytes shown = bytes_of(out->data + from, out->size - from);
    const bool address =
        bytes_begins_any_case(shown, "http://") || bytes_begins_any_case(shown, "https://") || bytes_begins_any_case(shown, "www.");
    if (address && !memchr(shown.data, '[', shown.size)) out->size = from;
}

static void tag_read(struct walking *walking, struct bytes tag) {
    struct buf *out = walking->out;
    struct bytes name;
    bool strikes = named(tag, "s") || named(tag, "del") || named(tag, "strike");
    /* put a space before a superscript, so that a footnote's number does not join the value before it */
    if (named(tag, "sup")) buf_put_u8(out, ' ');
    if (named(tag, "/a")) disguise_drop(out, walking->shown);
    if (named(tag, "/a")) walking->shown = SIZE_MAX;
    if (walking->struck <= out->size && tag.size > 0 && tag.data[0] == '/' && bytes_equal(name_at(tag, 1), walking->striker)) {
        walking->struck_count += out->size > walking->struck;
        out->size = walking->struck;
        walking->struck = SIZE_MAX;
    }
    if (!is_inline(tag)) buf_put_u8(out, '\n');
    for (struct bytes rest = tag; attribute_next(&rest, &name, &walking->value);) {
        const struct bytes value = bytes_of_buf(&walking->value), target = target_of(walking, tag, name, value);
        strikes = strikes || (named(name, "style") && behind(value, "line-through").data);
        if (target.size == 0 || named(tag, "base")) continue;
        const size_t start = walking->targets.size;
        buf_put_text(&walking->targets, walking->how.mail ? "" : LINK_BEHIND_TEXT);
        const enum link_said said = link_resolve(&walking->targets, bytes_of_buf(&walking->base), target);
        buf_put_text(&walking->targets, "\n\n");
        if (said != LINK_WRITTEN) walking->targets.size = start;
        walking->relative += said == LINK_RELATIVE;
        if (said == LINK_WRITTEN && walking->how.mail && named(tag, "a")) walking->shown = out->size;
    }
    if (!strikes || walking->how.struck || walking->struck != SIZE_MAX) return;
    walking->struck = out->size;
    walking->striker = name_at(tag, 0);
}

/* The first base with an address counts, wherever it stands. */
static void base_read(struct walking *walking, struct bytes tag) {
    struct bytes name;
    for (struct bytes rest = tag; named(tag, "base") && walking->base.size == 0 && attribute_next(&rest, &name, &walking->value);)
        if (named(name, "href")) (void)link_resolve(&walking->base, walking->how.base, bytes_of_buf(&walking->value));
}

/* Hands each tag to `visit`, and appends the text if `out` is not null. Outlook shows what stands in "<!--[if mso]>". */
static void page_walk(struct walking *walking, struct buf *out, void (*visit)(struct walking *walking, struct bytes tag)) {
    const struct bytes page = walking->page;
    for (size_t at = 0; at < page.size;) {
        const struct bytes rest = bytes_of(page.data + at, page.size - at);
        if (rest.data[0] != '<' || rest.size == 1 || !(isalpha(rest.data[1]) || strchr("/!?", rest.data[1]))) {
            at += out ? character_put(out, rest) : 1;
        } else if (bytes_begins_any_case(rest, "<!--") && !(walking->how.mail && bytes_begins_any_case(rest, "<!--[if"))) {
            const uint8_t *end = memmem(rest.data + 2, rest.size - 2, "-->", 3);
            at = end ? (size_t)(end - page.data) + 3 : page.size;
        } else {
            const size_t end = tag_end(page, at);
            const struct bytes tag = bytes_of(rest.data + 1, end - at - 1);
            visit(walking, tag);
            at = end < page.size ? content_skip(page, tag, end + 1) : end;
        }
    }
}

void html_text(struct buf *out, struct bytes page, struct html_reading how) {
    struct walking walking = {.how = how, .page = page, .out = out, .shown = SIZE_MAX, .struck = SIZE_MAX};
    page_walk(&walking, NULL, base_read);
    if (walking.base.size == 0) buf_put(&walking.base, how.base);
    page_walk(&walking, out, tag_read);
    if (walking.targets.size > 0) buf_put_text(out, "\n\n");
    buf_put(out, bytes_of_buf(&walking.targets));
    if (how.left) left_out_add(how.left, LINK_UNRESOLVED, walking.relative);
    if (how.left) left_out_add(how.left, "passages that are struck through", walking.struck_count);
    out->failed |= walking.targets.failed || walking.base.failed || walking.value.failed;
    buf_free(&walking.targets);
    buf_free(&walking.base);
    buf_free(&walking.value);
}
