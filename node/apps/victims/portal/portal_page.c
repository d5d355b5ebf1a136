#include "node/apps/victims/portal/portal_page.h"

#include "node/base/moment.h"
#include "node/formats/json/document.h"
#include "node/formats/text/csvcell.h"
#include "node/formats/values/route_scope.h"
#include "node/apps/victims/portal/portal_words.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#define WORDS(id) portal_words(id, view->language)

const char portal_style[] =
    ":root{color-scheme:light dark;background:Canvas}body{font:1rem/1.5 system-ui,sans-serif;max-width:64rem;margin:0 "
    "auto;padding:1rem}"
    "nav a{float:right;padding:.4rem}table{border-collapse:collapse;width:100%}th,td{text-align:left;padding:.4rem "
    ".6rem;border-bottom:1px solid "
    "#8886}"
    ".wide{overflow-x:auto}label{white-space:nowrap}small{display:block;opacity:.75}.open,.back-again{font-weight:bold}"
    "[role=status]{border-left:.3rem solid #27a;background:#27a2;padding:.6rem}.label{background:#000;color:#ffc000;padding:.3rem "
    ".6rem}"
    "button{font:inherit;padding:.5rem 1rem;margin:0 .6rem .6rem 0}dt{font-weight:bold}dd{margin:0 0 .8rem}\n";

static const char *const STATES[] = {"back-again", "open", "no-longer-seen", "fixed"};
#define STATE_COUNT countof(STATES)

const char *portal_language_code(enum portal_language language) { return language == PORTAL_GERMAN ? "de" : "en"; }

static void text_put(struct buf *out, struct bytes text) {
    for (size_t i = 0; i < text.size; i++) {
        const uint8_t byte = text.data[i];
        if (byte < 0x20 || strchr("<>&\"'", byte))
            buf_put_format(out, "&#%u;", byte < 0x20 ? ' ' : byte);
        else
            buf_put_u8(out, byte);
    }
}

/* --- the engine's answer --- */

/* Empty at the end. */
static struct bytes document_take(struct bytes *rest) {
    const struct bytes document = document_value(*rest);
    if (document.size > 0) *rest = bytes_of(rest->data + document.size, rest->size - document.size);
    return document;
}

struct bytes portal_head(struct bytes answer) {
    struct bytes head = {0};
    for (struct bytes next; (next = document_take(&answer)).size > 0;) head = next;
    return head;
}

struct line {
    struct bytes document, host;
    size_t state;               /* in STATES */
    struct route_scope address; /* of the kind ROUTE_DOMAIN for a name */
};

static int line_order(const void *a, const void *b) {
    const struct line *one = a, *other = b;
    if (one->state != other->state) return one->state < other->state ? -1 : 1;
    if (one->address.kind != other->address.kind) return one->address.kind < other->address.kind ? -1 : 1;
    const int order = route_point_compare(one->address.first, other->address.first);
    return order != 0                             ? order
           : !bytes_equal(one->host, other->host) ? bytes_compare(one->host, other->host)
                                                  : bytes_compare(one->document, other->document);
}

/* Appends a struct line for each, the most pressing first, and returns how many there are. */
static size_t lines_read(struct buf *lines, struct bytes answer) {
    struct arena arena = {0};
    for (struct bytes document; (document = document_take(&answer)).size > 0;) {
        struct line line = {.document = document, .host = document_string(document, "host")};
        while (line.state < STATE_COUNT && !bytes_equal_text(document_string(document, "state"), STATES[line.state])) line.state++;
        if (!route_scope_read(&line.address, line.host, &arena) || line.address.kind >= ROUTE_AS)
            line.address = (struct route_scope){.kind = ROUTE_DOMAIN};
        if (line.state < STATE_COUNT) buf_put_raw(lines, &line, sizeof line);
        arena_reset(&arena);
    }
    arena_free(&arena);
    const size_t count = lines->size / sizeof(struct line);
    if (count > 1) qsort(lines->data, count, sizeof(struct line), line_order);
    return count;
}

static const struct portal_advice *advice_of(const struct line *line) {
    return portal_advice_for(document_string(line->document, "class"), document_string(line->document, "type"));
}

/* --- HTML --- */

static void top_put(struct buf *out, enum portal_language language) {
    buf_put_format(
        out,
        "<!doctype html>\n<html lang=\"%s\"><head><meta charset=\"utf-8\"><meta name=\"viewport\" content=\"width=device-width\">"
        "<title>%s</title><link rel=\"stylesheet\" href=\"style.css\"></head><body><main>\n",
        portal_language_code(language), portal_words("title", language));
}

void portal_refusal(struct buf *out, enum portal_note note) {
    top_put(out, PORTAL_ENGLISH);
    for (enum portal_language language = 0; language < PORTAL_LANGUAGES; language++)
        buf_put_format(out, "<p lang=\"%s\">%s</p>\n", portal_language_code(language), portal_note_words(note, language));
    buf_put_text(out, "</main></body></html>\n");
}

/* Addresses are relative, so the page also works below a proxy's path. */
static void address_put(struct buf *out, const char *before, const struct portal_view *view, enum portal_language language) {
    buf_put_format(out, "%s?link=", before);
    text_put(out, view->link);
    buf_put_format(out, "&amp;lang=%s", portal_language_code(language));
}

static void line_put(struct buf *out, const struct portal_view *view, const struct line *line) {
    const struct portal_advice *advice = advice_of(line);
    const uint64_t port = document_number(line->document, "port");
    const bool fixed = line->state == STATE_COUNT - 1;
    char seen[MOMENT_TEXT_BYTES];
    moment_text(seen, document_number(line->document, "seen_ms"));
    buf_put_format(out, "<tr><td><label><input type=\"checkbox\" name=\"h\" value=\"%016" PRIx64 "%08" PRIx32 "\"%s> ",
                   document_number(line->document, "host_key"), (uint32_t)document_number(line->document, "problem_key"),
                   view->ticked && !fixed ? " checked" : "");
    text_put(out, line->host);
    buf_put_text(out, "</label></td><td>");
    if (port != 0) buf_put_format(out, "%" PRIu64, port);
    buf_put_format(out, "</td><td>%.10s %.8s</td><td><a href=\"#advice-%td\">%s</a><small>", seen, seen + 11,
                   advice - portal_advices, advice->title[view->language]);
    text_put(out, document_string(line->document, "type"));
    buf_put_text(out, "</small></td><td>");
    text_put(out, document_string(line->document, "problem"));
    buf_put_format(out, "</td><td class=\"%s\">%s</td></tr>\n", STATES[line->state], WORDS(STATES[line->state]));
}

static void form_put(struct buf *out, const struct portal_view *view, const struct line *lines, size_t count, uint64_t total) {
    static const char *const headings[] = {"host", "port", "seen", "kind", "problem", "state"};
    buf_put_format(out, "<p>%s</p>\n", WORDS("intro"));
    address_put(out, "<form method=\"post\" action=\"./", view, view->language);
    buf_put_text(out, "\"><div class=\"wide\"><table><thead><tr>");
    for (size_t i = 0; i < countof(headings); i++) buf_put_format(out, "<th scope=\"col\">%s</th>", WORDS(headings[i]));
    buf_put_text(out, "</tr></thead><tbody>\n");
    for (size_t i = 0; i < count; i++) line_put(out, view, &lines[i]);
    buf_put_text(out, "</tbody></table></div>\n");
    if (total > count) buf_put_format(out, "<p>%s %" PRIu64 "</p>\n", WORDS("more"), total - count);
    address_put(out, "<p><a href=\"./", view, view->language);
    buf_put_format(out, "&amp;all=1\">%s</a> · ", WORDS("all"));
    address_put(out, "<a href=\"findings.csv", view, view->language);
    /* The Enter key presses the first button, and must not answer. */
    buf_put_format(out,
                   "\">%s</a></p>\n<p><button disabled hidden></button><button name=\"answer\" value=\"fixed\">%s</button>"
                   "<button name=\"answer\" value=\"not-ours\">%s</button></p></form>\n",
                   WORDS("csv"), WORDS("say-fixed"), WORDS("say-disowned"));
}

static void advice_put(struct buf *out, const struct portal_view *view, const struct line *lines, size_t count) {
    uint64_t told = 0;
    buf_put_format(out, "<h2>%s</h2><dl>\n", WORDS("advice"));
    for (size_t i = 0; i < count; i++) {
        const struct portal_advice *advice = advice_of(&lines[i]);
        const ptrdiff_t number = advice - portal_advices;
        if (told >> number & 1) continue;
        told |= (uint64_t)1 << number;
        buf_put_format(out, "<dt id=\"advice-%td\">%s</dt><dd>%s</dd>\n", number, advice->title[view->language],
                       advice->text[view->language]);
    }
    buf_put_text(out, "</dl>\n");
}

void portal_page(struct buf *out, const struct portal_view *view) {
    const struct bytes head = portal_head(view->answer);
    const enum portal_language other = view->language == PORTAL_GERMAN ? PORTAL_ENGLISH : PORTAL_GERMAN;
    SCOPED struct buf lines = {0};
    const size_t count = lines_read(&lines, view->answer);
    top_put(out, view->language);
    address_put(out, "<nav><a href=\"./", view, other);
    buf_put_format(out, "\" lang=\"%s\">%s</a></nav>\n<p>", portal_language_code(other), portal_words("language", other));
    text_put(out, document_string(head, "agency"));
    buf_put_format(out, "</p><h1>%s: ", WORDS("title"));
    text_put(out, document_string(head, "name"));
    buf_put_format(out, "</h1>\n<p class=\"label\">%s</p>\n", WORDS("label"));
    if (view->note != NOTE_NONE) buf_put_format(out, "<p role=\"status\">%s</p>\n", portal_note_words(view->note, view->language));
    if (!document_flag(head, "complete"))
        buf_put_format(out, "<p role=\"status\">%s</p>\n", WORDS("partial"));
    else if (count == 0)
        buf_put_format(out, "<p>%s</p>\n", WORDS("none"));
    if (count > 0) form_put(out, view, (const void *)lines.data, count, document_number(head, "total"));
    if (count > 0) advice_put(out, view, (const void *)lines.data, count);
    if (document_string(head, "report").size > 0) {
        buf_put_format(out, "<p>%s ", WORDS("report"));
        text_put(out, document_string(head, "report"));
        buf_put_text(out, "</p>\n");
    }
    buf_put_text(out, "</main></body></html>\n");
    out->failed |= lines.failed;
}

/* --- CSV --- */

void portal_csv(struct buf *out, struct bytes answer) {
    static const char *const keys[] = {"class", "type", "problem", "state"};
    SCOPED struct buf room = {0};
    const size_t count = lines_read(&room, answer);
    const struct line *lines = (const void *)room.data;
    buf_put_text(out, "seen,host,port,taxonomy,type,problem,state\r\n");
    for (size_t i = 0; i < count; i++) {
        const uint64_t port = document_number(lines[i].document, "port");
        char seen[MOMENT_TEXT_BYTES];
        moment_text(seen, document_number(lines[i].document, "seen_ms"));
        buf_put_format(out, "%.19sZ,", seen);
        csvcell_put(out, lines[i].host);
        buf_put_u8(out, ',');
        if (port != 0) buf_put_format(out, "%" PRIu64, port);
        for (size_t key = 0; key < countof(keys); key++) {
            buf_put_u8(out, ',');
            csvcell_put(out, document_string(lines[i].document, keys[key]));
        }
        buf_put_text(out, "\r\n");
    }
    out->failed |= room.failed;
}
