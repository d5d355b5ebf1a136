#include "node/apps/victims/portal/portal_page.h"

#include "node/base/fields.h"
#include "node/base/moment.h"
#include "node/base/texts.h"
#include "node/formats/json/document.h"
#include "node/formats/text/csvcell.h"
#include "node/formats/values/route_scope.h"
#include "node/apps/victims/portal/portal_words.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#define WORDS(id) portal_words(id, view->language)

/* On a narrow screen each row of the table is a card. */
const char portal_style[] =
    ":root{color-scheme:light dark;background:Canvas}"
    "body{font:1rem/1.5 system-ui,sans-serif;max-width:64rem;margin:0 auto;padding:1rem;overflow-wrap:anywhere}"
    "nav a{float:right;padding:.4rem}table{border-collapse:collapse;width:100%}"
    "th,td{text-align:left;vertical-align:top;padding:.4rem .6rem}tr{border-bottom:1px solid #8886}"
    "th,td+td{overflow-wrap:break-word}td:first-child{border-left:.3rem solid "
    "#8880}input{width:1.2rem;height:1.2rem;vertical-align:middle}"
    "small,code{display:block}small{opacity:.75}"
    ".open td:first-child,.back-again td:first-child{border-color:#d33}.fixed td:first-child{border-color:#2a5}"
    ".open td:last-child,.back-again td:last-child,.open label,.back-again label{font-weight:bold}"
    ".fixed,.no-longer-seen{background:#8881}.fixed td:last-child::before{content:'\\2713  '}"
    "[role=status]{border-left:.3rem solid #27a;background:#27a2;padding:.6rem}"
    ".label{background:#000;color:#ffc000;padding:.3rem .6rem}"
    "article{border:1px solid #8886;border-left:.3rem solid #27a;padding:0 1rem;margin:1rem "
    "0}article.urgent{border-left-color:#d33}"
    ".words{white-space:pre-wrap}"
    "button{font:inherit;padding:.5rem 1rem;margin:0 .6rem .6rem 0}dt{font-weight:bold}dd{margin:0 0 .8rem}"
    "@media(max-width:48rem){h1{font-size:1.5rem}thead,td:empty{display:none}table,tbody,tr,td{display:block}"
    "tr{padding:.5rem 0;border-left:.3rem solid #8886}tr.open,tr.back-again{border-left-color:#d33}tr.fixed{border-left-color:#2a5}"
    "td{padding:.1rem .6rem}td:first-child{border:0}label{display:block;padding:.4rem 0}"
    "td[data-head]::before{content:attr(data-head) ': '}td small{display:none}}\n";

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

/* As text: the page may be a trap. */
static void url_put(void *out, struct bytes row) {
    buf_put_text(out, "<code dir=\"ltr\">");
    text_put(out, document_string(row, "url"));
    buf_put_text(out, "</code>");
}

/* Returns how many there are. */
static size_t alerts_put(struct buf *out, const struct portal_view *view) {
    struct bytes rest = view->answer;
    size_t count = 0;
    for (struct bytes document; (document = document_take(&rest)).size > 0;) {
        struct bytes text = document_string(document, "alert");
        const bool urgent = document_flag(document, "urgent");
        char sent[MOMENT_TEXT_BYTES];
        if (text.size == 0) continue;
        count++;
        moment_text(sent, document_number(document, "sent_ms"));
        buf_put_format(out, "<article%s><h2 dir=\"auto\">", urgent ? " class=\"urgent\"" : "");
        text_put(out, fields_split(&text, '\n'));
        buf_put_format(out, "</h2><p><small>%s%s%.10s · ", urgent ? WORDS("urgent") : "", urgent ? " · " : "", sent);
        text_put(out, document_string(document, "tlp"));
        buf_put_text(out, "</small></p><p class=\"words\" dir=\"auto\">");
        for (text = bytes_trimmed_of(text, "\n"); text.size > 0; buf_put_u8(out, '\n')) text_put(out, fields_split(&text, '\n'));
        buf_put_text(out, "</p></article>\n");
    }
    return count;
}

static void undo_put(struct buf *out, const struct portal_view *view, uint64_t count) {
    address_put(out, "<form method=\"post\" action=\"./", view, view->language);
    buf_put_format(out, "\"><p>%s %" PRIu64 " <button name=\"answer\" value=\"ours\">%s</button></p></form>\n", WORDS("disowned"),
                   count, WORDS("say-ours"));
}

static void line_put(struct buf *out, const struct portal_view *view, const struct line *line) {
    const struct portal_advice *advice = advice_of(line);
    const uint64_t port = document_number(line->document, "port");
    const bool fixed = line->state == STATE_COUNT - 1;
    char seen[MOMENT_TEXT_BYTES];
    moment_text(seen, document_number(line->document, "seen_ms"));
    buf_put_format(out, "<tr class=\"%s\"><td><label><input type=\"checkbox\" name=\"h\" value=\"%016" PRIx64 "%08" PRIx32 "\"%s> ",
                   STATES[line->state], document_number(line->document, "host_key"),
                   (uint32_t)document_number(line->document, "problem_key"), view->ticked && !fixed ? " checked" : "");
    text_put(out, line->host);
    buf_put_text(out, "</label>");
    document_each(line->document, "urls", url_put, out);
    buf_put_format(out, "</td><td data-head=\"%s\">", WORDS("port"));
    if (port != 0) buf_put_format(out, "%" PRIu64, port);
    buf_put_format(out, "</td><td data-head=\"%s\">%.10s %.8s</td><td><a href=\"#advice-%td\">%s</a><small>", WORDS("seen"), seen,
                   seen + 11, advice - portal_advices, advice->title[view->language]);
    text_put(out, document_string(line->document, "type"));
    buf_put_text(out, "</small></td><td>");
    text_put(out, document_string(line->document, "problem"));
    buf_put_format(out, "</td><td>%s</td></tr>\n", WORDS(STATES[line->state]));
}

static void form_put(struct buf *out, const struct portal_view *view, const struct line *lines, size_t count, uint64_t total) {
    static const char *const headings[] = {"host", "port", "seen", "kind", "problem", "state"};
    buf_put_format(out, "<p>%s</p>\n", WORDS("intro"));
    address_put(out, "<form method=\"post\" action=\"./", view, view->language);
    buf_put_text(out, "\"><table><thead><tr>");
    for (size_t i = 0; i < countof(headings); i++) buf_put_format(out, "<th scope=\"col\">%s</th>", WORDS(headings[i]));
    buf_put_text(out, "</tr></thead><tbody>\n");
    for (size_t i = 0; i < count; i++) line_put(out, view, &lines[i]);
    buf_put_text(out, "</tbody></table>\n");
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
    if (document_number(head, "disowned") > 0) undo_put(out, view, document_number(head, "disowned"));
    if (alerts_put(out, view) > 0) buf_put_format(out, "<h2>%s</h2>\n", WORDS("systems"));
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
