#include "node/apps/casework/engine/export/case_index.h"

#include "node/base/moment.h"
#include "node/formats/json/document.h"

#include <stdio.h>
#include <unistr.h>

static const char HEAD[] =
    "<meta charset=\"utf-8\"><meta name=\"viewport\" content=\"width=device-width\">\n"
    "<meta http-equiv=\"Content-Security-Policy\" content=\"default-src 'none'; style-src 'unsafe-inline'\">\n"
    "<style>body{font:15px/1.45 system-ui,sans-serif;max-width:52em;margin:2em auto;padding:0 1em;overflow-wrap:anywhere}\n"
    "h2{margin-top:2em;border-bottom:2px solid}h3{margin-bottom:.3em;font-size:1em}article{border-top:1px solid #bbb}\n"
    "h2+article,.in{border-top:0}.in{margin-left:1em;padding-left:1em;border-left:3px solid #bbb}.in.in2{margin-left:2.2em}\n"
    "dl>div{display:flex;gap:1em}dt{flex:0 0 min(11em,35%);color:#555}dd{margin:0}pre{white-space:pre-wrap;font:inherit}</style>\n";

/* --- text --- */

/* Controls and the marks that turn the direction of writing are shown as their numbers. */
static void text_put(struct buf *out, struct bytes text) {
    for (size_t at = 0, size; at < text.size; at += size) {
        ucs4_t letter;
        size = (size_t)u8_mbtouc(&letter, text.data + at, text.size - at);
        if (letter == '<' || letter == '>' || letter == '&' || letter == '"')
            buf_put_format(out, "&#%u;", (unsigned)letter);
        else if ((letter < ' ' && letter != '\n' && letter != '\t' && letter != '\r') || (letter >= 0x202a && letter <= 0x202e) ||
                 (letter >= 0x2066 && letter <= 0x2069))
            buf_put_format(out, "[U+%04X]", (unsigned)letter);
        else
            buf_put_raw(out, text.data + at, size);
    }
}

/* An id without a text stands for its value, or else for its last word. */
static void word_put(struct case_index *index, struct bytes id, struct bytes value) {
    SCOPED struct buf text = {0};
    size_t last = id.size;
    while (last > 0 && id.data[last - 1] != '.') last--;
    phrasebook_put(&text, &index->phrasebook, id, value);
    text_put(&index->page, text.size > 0 ? bytes_of_buf(&text) : value.size > 0 ? value : bytes_of(id.data + last, id.size - last));
    index->page.failed |= text.failed;
}

static void element_put(struct case_index *index, const char *tag, const char *id, const char *value) {
    buf_put_format(&index->page, "<%s>", tag);
    word_put(index, bytes_of_text(id), bytes_of_text(value));
    buf_put_format(&index->page, "</%s>\n", tag);
}

/* --- facts --- */

static void fact_begin(struct case_index *index, struct bytes name) {
    buf_put_text(&index->page, "<div><dt>");
    word_put(index, name, bytes_of(NULL, 0));
    buf_put_text(&index->page, "</dt><dd>");
}

static void fact_put(struct case_index *index, struct bytes name, struct exhibit_fact fact) {
    char moment[MOMENT_TEXT_BYTES];
    fact_begin(index, name);
    if (fact.word.size > 0)
        word_put(index, fact.word, fact.value);
    else
        text_put(&index->page, fact.value);
    moment_text(moment, fact.time_ms);
    if (fact.time_ms != 0)
        buf_put_format(&index->page, "%s%.10s %.8s UTC", fact.word.size + fact.value.size > 0 ? " · " : "", moment, moment + 11);
    buf_put_text(&index->page, "</dd></div>\n");
}

static void link_put(struct case_index *index, const char *name, struct bytes path) {
    if (path.size == 0) return;
    fact_begin(index, bytes_of_text(name));
    buf_put_format(&index->page, "<a href=\"%.*s\">%.*s</a></dd></div>\n", (int)path.size, (const char *)path.data, (int)path.size,
                   (const char *)path.data);
}

static void facts_put(struct case_index *index, const struct exhibit *exhibit) {
    for (struct bytes rest = exhibit->facts.values, row; (row = document_value(rest)).size > 0;) {
        fact_put(index, document_string(row, "name"),
                 (struct exhibit_fact){.value = document_string(row, "value"),
                                       .word = document_string(row, "word"),
                                       .time_ms = document_number(row, "time_ms")});
        rest = bytes_of(rest.data + row.size, rest.size - row.size);
    }
}

static void label_put(struct case_index *index, enum tlp tlp) {
    if (tlp != TLP_NONE) fact_put(index, bytes_of_text("case.label"), (struct exhibit_fact){.value = bytes_of_text(tlp_name(tlp))});
}

/* --- the page --- */

static void title_put(struct case_index *index, const char *tag, const struct exhibit *exhibit) {
    buf_put_format(&index->page, "<%s>", tag);
    word_put(index, exhibit->heading, bytes_of(NULL, 0));
    if (exhibit->reason == REASON_NONE && exhibit->title.size > 0) {
        buf_put_text(&index->page, exhibit->kind == EXHIBIT_NAME ? " " : ": ");
        text_put(&index->page, exhibit->title);
    }
    buf_put_format(&index->page, "</%s>\n", tag);
}

static void missing_put(struct case_index *index, const struct case_index_head *head) {
    const struct exhibits *exhibits = index->exhibits;
    size_t counts[REASON_END] = {0};
    char id[32], count[24];
    for (size_t rank = 0; rank < exhibits_ordered(exhibits); rank++) counts[exhibits->list[exhibits_at(exhibits, rank)].reason]++;
    element_put(index, "h2", "export.missing", "");
    buf_put_text(&index->page, "<ul>\n");
    for (enum exhibit_reason reason = REASON_PROTECTED; reason < REASON_END; reason++) {
        snprintf(id, sizeof id, "export.left.%s", exhibit_reason_name(reason));
        snprintf(count, sizeof count, "%zu", counts[reason]);
        if (counts[reason] > 0) element_put(index, "li", id, count);
    }
    if (head->limit != TLP_NONE) element_put(index, "li", "export.scope", tlp_name(head->limit));
    if (!head->proves) element_put(index, "li", "export.unsigned", "");
    element_put(index, "li", "export.never", "");
    buf_put_text(&index->page, "</ul>\n");
}

void case_index_begin(struct case_index *index, const struct case_index_head *head) {
    const struct exhibit *name = &index->exhibits->list[0];
    SCOPED struct buf by = {0};
    buf_put_format(&index->page, "<!DOCTYPE html>\n<html lang=\"%s\"><head>%s", index->phrasebook.language, HEAD);
    title_put(index, "title", name);
    buf_put_text(&index->page, "</head><body>\n");
    title_put(index, "h1", name);
    buf_put_text(&index->page, "<dl>\n");
    label_put(index, head->tlp);
    if (name->reason == REASON_NONE) facts_put(index, name);
    buf_put(&by, head->by);
    buf_put_text(&by, ", ");
    buf_put(&by, head->agency);
    fact_put(index, bytes_of_text("export.made"), (struct exhibit_fact){.value = bytes_of_buf(&by), .time_ms = head->made_ms});
    buf_put_text(&index->page, "</dl>\n");
    element_put(index, "p", "export.conditions", "");
    missing_put(index, head);
    index->page.failed |= by.failed;
}

void case_index_add(struct case_index *index, size_t place) {
    const struct exhibits *exhibits = index->exhibits;
    const struct exhibit *exhibit = &exhibits->list[place];
    const enum exhibit_kind root = exhibits->list[exhibit_root(exhibits, place)].kind;
    const char *section = root == EXHIBIT_ABOUT    ? NULL
                          : root == EXHIBIT_RECORD ? "case.records"
                          : root == EXHIBIT_HIT    ? "case.meetings"
                                                   : "export.filed";
    unsigned depth = 0;
    if (root == EXHIBIT_NAME) return;
    if (section && (!index->section || strcmp(section, index->section) != 0)) element_put(index, "h2", section, "");
    index->section = section;
    /* It must not seem to belong to the exhibit before it. */
    for (size_t at = exhibit->parent; at != EXHIBIT_NONE && exhibits->list[at].reason == REASON_NONE;
         at = exhibits->list[at].parent)
        depth++;
    buf_put_format(&index->page, "<article%s>", depth == 0 ? "" : depth == 1 ? " class=\"in\"" : " class=\"in in2\"");
    title_put(index, "h3", exhibit);
    if (exhibit->text.size > 0) {
        buf_put_text(&index->page, "<pre>");
        text_put(&index->page, exhibit->text);
        buf_put_text(&index->page, "</pre>\n");
    }
    buf_put_text(&index->page, "<dl>\n");
    facts_put(index, exhibit);
    label_put(index, exhibit->tlp);
    link_put(index, "type.file", exhibit->file);
    link_put(index, "export.signed", exhibit->proof);
    buf_put_text(&index->page, "</dl></article>\n");
}

void case_index_end(struct case_index *index) {
    element_put(index, "h2", "export.check", "");
    element_put(index, "p", "export.check.note", "");
    buf_put_text(&index->page, "</body></html>\n");
}
