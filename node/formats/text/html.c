#define _GNU_SOURCE /* strcasestr */
#include "node/formats/text/html.h"

#include "gossip/codec/pack.h"
#include "node/base/library.h"
#include "node/base/texts.h"
#include "node/formats/text/encoding.h"
#include "node/formats/text/fold.h"
#include "node/formats/text/link.h"
#include "node/formats/text/unescape.h"

#include <ctype.h>
#include <libxml/HTMLparser.h>
#include <sys/param.h>

#define HEAD_BYTES 1024
#define INLINE_TAGS                                                                                                                \
    "a b i u em strong code span wbr sub sup mark font tt small s del strike abbr acronym bdi bdo big cite dfn ins kbd nobr samp " \
    "var"

#define XML_FUNCTIONS(X) X(htmlNewParserCtxt) X(htmlCtxtReadMemory) X(htmlFreeParserCtxt)
#define XML_FOUND(name)  &&LIBRARY_FOUND(LIBRARY_XML, name)
static struct { XML_FUNCTIONS(LIBRARY_MEMBER) } loaded;

struct walking {
    struct html_reading how;
    struct buf *out;
    struct buf targets, base;
    bool in_title;
    size_t depth;
    size_t shown;        /* where the open link's text begins in `out`; SIZE_MAX: none is open */
    size_t struck;       /* likewise for text that is struck through, */
    size_t struck_depth; /* and the depth of the element that does it */
    uint64_t relative, struck_count;
};

static bool among(const char *name, const char *names) { return name[0] && fold_find(names, name); }

bool html_likely(struct bytes text) {
    char head[HEAD_BYTES + 1];
    text_cut_copy(head, sizeof head, text);
    return strcasestr(head, "<html") || strcasestr(head, "<!doctype html") || strcasestr(head, "<body");
}

void html_untagged(struct buf *out, struct bytes text) {
    for (size_t taken; text.size > 0; text = bytes_of(text.data + taken, text.size - taken)) {
        char name[8] = "";
        const size_t first = 1 + bytes_begins(text, "</");
        if (text.data[0] != '<' || first == text.size || !isalpha(text.data[first])) {
            taken = text.data[0] == '&' ? unescape_entity(out, text) : 0;
            if (taken == 0) buf_put_u8(out, text.data[taken++]);
            continue;
        }
        const uint8_t *end = memchr(text.data, '>', text.size);
        taken = end ? (size_t)(end - text.data) + 1 : text.size;
        for (size_t i = 0; i + 1 < sizeof name && first + i < taken && isalnum(text.data[first + i]); i++)
            name[i] = (char)tolower(text.data[first + i]);
        if (!among(name, INLINE_TAGS)) buf_put_u8(out, '\n');
    }
}

/* --- elements --- */

static struct walking *walking_of(void *parser) { return ((htmlParserCtxtPtr)parser)->_private; }

/* The address that an attribute has; empty: none. "0; url='...'" sends the browser on. */
static struct bytes target_of(const struct walking *walking, const char *tag, const char *name, const char *value) {
    const bool loads = among(name, "src background poster data");
    if (among(tag, "meta") && among(name, "content") && isdigit((uint8_t)value[0]) && strcasestr(value, "url")) {
        value = strcasestr(value, "url") + strlen("url");
        struct bytes target = bytes_of_text(value + strspn(value, " \t\r\n='\""));
        while (target.size > 0 && strchr("'\"", target.data[target.size - 1])) target.size--;
        return target;
    }
    const bool passed = !walking->how.mail && (among(tag, "link") || (loads && !among(tag, "iframe frame")));
    return !passed && (loads || among(name, "href xlink:href action formaction")) ? bytes_of_text(value) : bytes_of(NULL, 0);
}

static void target_put(struct walking *walking, const char *tag, struct bytes target) {
    const size_t start = walking->targets.size;
    buf_put_text(&walking->targets, walking->how.mail ? "" : LINK_BEHIND_TEXT);
    const enum link_said said = link_resolve(&walking->targets, bytes_of_buf(&walking->base), target);
    buf_put_text(&walking->targets, "\n\n");
    if (said != LINK_WRITTEN) walking->targets.size = start;
    walking->relative += said == LINK_RELATIVE;
    if (said == LINK_WRITTEN && walking->how.mail && among(tag, "a")) walking->shown = walking->out->size;
}

/* Takes back a link's text, which began at `from`, if it is a web address. */
static void disguise_drop(struct buf *out, size_t from) {
    while (from < out->size && out->data[from] <= ' ') from++;
    if (from >= out->size) return;
    const struct bytes shown = bytes_of(out->data + from, out->size - from);
    const bool address =
        bytes_begins_any_case(shown, "http://") || bytes_begins_any_case(shown, "https://") || bytes_begins_any_case(shown, "www.");
    if (address && !memchr(shown.data, '[', shown.size)) out->size = from;
}

static void on_start(void *parser, const xmlChar *element, const xmlChar **attributes) {
    struct walking *walking = walking_of(parser);
    const char *tag = (const char *)element;
    bool strikes = among(tag, "s del strike");
    walking->depth++;
    walking->in_title = among(tag, "title");
    if (among(tag, "sup")) buf_put_u8(walking->out, ' '); /* a footnote's number must not join the value before it */
    if (!among(tag, INLINE_TAGS)) buf_put_u8(walking->out, '\n');
    for (; attributes && attributes[0] && !among(tag, "base"); attributes += 2) {
        const char *name = (const char *)attributes[0], *value = attributes[1] ? (const char *)attributes[1] : "";
        const struct bytes target = target_of(walking, tag, name, value);
        strikes = strikes || (among(name, "style") && strcasestr(value, "line-through"));
        if (target.size > 0) target_put(walking, tag, target);
    }
    if (!strikes || walking->how.struck || walking->struck != SIZE_MAX) return;
    walking->struck = walking->out->size;
    walking->struck_depth = walking->depth;
}

static void on_end(void *parser, const xmlChar *element) {
    struct walking *walking = walking_of(parser);
    struct buf *out = walking->out;
    walking->in_title = false;
    if (among((const char *)element, "a")) {
        disguise_drop(out, walking->shown);
        walking->shown = SIZE_MAX;
    }
    if (walking->depth-- == walking->struck_depth && walking->struck != SIZE_MAX) {
        walking->struck_count += out->size > walking->struck;
        out->size = MIN(out->size, walking->struck);
        walking->struck = SIZE_MAX;
    }
    if (!among((const char *)element, INLINE_TAGS)) buf_put_u8(out, '\n');
}

static void on_text(void *parser, const xmlChar *text, int size) {
    struct walking *walking = walking_of(parser);
    struct buf *out = walking->in_title ? walking->how.title : walking->out;
    for (int i = 0; out && i < size; i++) {
        const bool unbroken_space = text[i] == 0xc2 && i + 1 < size && text[i + 1] == 0xa0;
        buf_put_u8(out, unbroken_space ? ' ' : text[i]);
        i += unbroken_space;
    }
}

/* Without it, the parser would hand scripts and styles to on_text. */
static void on_script(void *parser, const xmlChar *text, int size) {
    (void)parser;
    (void)text;
    (void)size;
}

/* The first base with an address counts, wherever it stands. */
static void on_base(void *parser, const xmlChar *element, const xmlChar **attributes) {
    struct walking *walking = walking_of(parser);
    for (; attributes && attributes[0] && walking->base.size == 0 && among((const char *)element, "base"); attributes += 2)
        if (attributes[1] && among((const char *)attributes[0], "href"))
            (void)link_resolve(&walking->base, walking->how.base, bytes_of_text((const char *)attributes[1]));
}

/* --- the page --- */

/* libxml2 reads HTML 4. This rewrites what browsers and Outlook ("<!--[if mso]>") also show, and lures use to hide a link. */
static void page_mend(struct buf *out, struct bytes page, bool mail) {
    static const char *const pairs[][2] = {{"&colon;", ":"}, {"&period;", "."}, {"&sol;", "/"}, {"&commat;", "@"},
                                           {"<a/", "<a "},   {"<![", "<if "},   {"<!-->", ""},  {"<!--[if", "<if "}};
    const size_t count = countof(pairs) - !mail;
    for (size_t taken; page.size > 0; page = bytes_of(page.data + taken, page.size - taken)) {
        size_t i = page.data[0] == '&' || page.data[0] == '<' ? 0 : count;
        while (i < count && !bytes_begins_any_case(page, pairs[i][0])) i++;
        taken = i < count ? strlen(pairs[i][0]) : 1;
        if (i < count) buf_put_text(out, pairs[i][1]);
        if (i == count && page.data[0] != 0) buf_put_u8(out, page.data[0]);
    }
}

static bool parse(struct walking *walking, struct bytes page, htmlSAXHandler handler) {
    enum { OPTIONS = HTML_PARSE_RECOVER | HTML_PARSE_NOERROR | HTML_PARSE_NOWARNING | HTML_PARSE_NONET | HTML_PARSE_IGNORE_ENC };
    htmlParserCtxtPtr parser = page.size <= INT_MAX ? loaded.htmlNewParserCtxt() : NULL;
    if (!parser) return false;
    *parser->sax = handler;
    parser->_private = walking;
    (void)loaded.htmlCtxtReadMemory(parser, (const char *)page.data, (int)page.size, NULL, "UTF-8", OPTIONS | XML_PARSE_HUGE);
    const bool whole = parser->errNo != XML_ERR_NO_MEMORY;
    loaded.htmlFreeParserCtxt(parser);
    return whole;
}

enum err html_text(struct buf *out, struct bytes page, struct html_reading how) {
    const htmlSAXHandler all = {.startElement = on_start,
                                .endElement = on_end,
                                .characters = on_text,
                                .ignorableWhitespace = on_text,
                                .cdataBlock = on_script};
    struct walking walking = {.how = how, .out = out, .shown = SIZE_MAX, .struck = SIZE_MAX};
    char declared[ENCODING_NAME_BYTES];
    struct encoding encoding = {.name = declared};
    SCOPED struct buf mended = {0};
    if (!(true XML_FUNCTIONS(XML_FOUND))) return ERR_NOT_FOUND;
    if (!encoding_evident(page) && encoding_declared(declared, bytes_of(page.data, MIN(page.size, 4 * HEAD_BYTES))))
        page = encoding_whole(&encoding, page);
    const bool valid = pack_utf8_valid(page);
    page_mend(&mended, page, how.mail);
    bool good = parse(&walking, bytes_of_buf(&mended), (htmlSAXHandler){.startElement = on_base});
    if (walking.base.size == 0) buf_put(&walking.base, how.base);
    good = good && parse(&walking, bytes_of_buf(&mended), all);
    if (walking.targets.size > 0) buf_put_text(out, "\n\n");
    buf_put(out, bytes_of_buf(&walking.targets));
    if (how.left) left_out_add(how.left, LINK_UNRESOLVED, walking.relative);
    if (how.left) left_out_add(how.left, "passages that are struck through", walking.struck_count);
    good = good && !encoding.text.failed && !mended.failed && !walking.targets.failed && !walking.base.failed;
    encoding_free(&encoding);
    buf_free(&walking.targets);
    buf_free(&walking.base);
    return !good ? ERR_MEMORY : !valid ? ERR_UTF8 : buf_result(out);
}
