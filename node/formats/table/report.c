#include "node/formats/table/report.h"

#include "node/formats/text/csvcell.h"
#include "node/formats/text/encoding.h"
#include "node/formats/text/html.h"
#include "node/formats/values/observable.h"

#include <stdlib.h>

static void on_found(void *context, const struct extract_value *found) {
    struct report *report = context;
    struct buf *texts = &report->texts;
    struct report_row row = {found->value.kind, found->defanged, found->aside, found->print, texts->size, 0, found->sentence.size};
    struct report_row *rows = array_room(report->rows, report->count, &report->capacity, sizeof row);
    if (rows) report->rows = rows;
    observable_text(texts, found->value);
    texts->failed |= !rows;
    if (texts->failed) return;
    row.value_size = texts->size - row.at;
    if (report->harmless && report->harmless(report->context, found->value, report_value(report, &row))) {
        report->harmless_count++;
        texts->size = row.at;
        return;
    }
    buf_put(texts, found->sentence);
    *(report_takes(report, &row) ? &report->taken : &report->aside[row.aside]) += 1;
    report->rows[report->count++] = row;
}

/* A report's links are its sources. A document that has nothing but links is a lure, and they are the findings. */
static void links_settle(struct report *report) {
    const bool lure = report->taken == 0;
    for (size_t i = 0; i < report->count; i++)
        if (report->rows[i].aside == EXTRACT_LINKED && lure) report->rows[i].aside = EXTRACT_INDICATOR;
    if (!lure) return;
    report->taken = report->aside[EXTRACT_LINKED];
    report->aside[EXTRACT_LINKED] = 0;
}

enum err report_read(struct report *report, struct bytes text) {
    struct buf windows = {0}, page = {0};
    text = encoding_utf8(&windows, text);
    if (html_likely(text)) {
        (void)textlabel_read(&report->label, html_title(text));
        html_text(&page, text, (struct html_reading){.left = &report->left});
        text = bytes_of_buf(&page);
    }
    (void)textlabel_read(&report->label, text);
    const bool good = !windows.failed && !page.failed && extract_text(text, on_found, report) == OK && !report->texts.failed;
    links_settle(report);
    untaken_find(&report->untaken, text);
    buf_free(&windows);
    buf_free(&page);
    return good ? OK : ERR_MEMORY;
}

void report_free(struct report *report) {
    free(report->rows);
    buf_free(&report->texts);
    *report = (struct report){0};
}

bool report_takes(const struct report *report, const struct report_row *row) {
    return report->all || row->aside == EXTRACT_INDICATOR;
}

struct bytes report_value(const struct report *report, const struct report_row *row) {
    return bytes_of(report->texts.data + row->at, row->value_size);
}

struct bytes report_sentence(const struct report *report, const struct report_row *row) {
    return bytes_of(report->texts.data + row->at + row->value_size, row->sentence_size);
}

void report_table(struct buf *out, const struct report *report, bool sentences) {
    struct buf marking = {0}, value = {0};
    if (textlabel_beyond(&report->label, TLP_CLEAR)) textlabel_put(&marking, &report->label);
    buf_put_format(out, "value%s%s\n", sentences ? ",description" : "", marking.size > 0 ? ",marking" : "");
    for (size_t i = 0; i < report->count; i++) {
        const struct report_row *row = &report->rows[i];
        if (!report_takes(report, row)) continue;
        buf_clear(&value);
        /* Without its kind in front, a fingerprint would be read back as a file's hash. */
        if (row->print != TLSPRINT_NONE) buf_put_format(&value, "%s:", tlsprint_label(row->print));
        buf_put(&value, report_value(report, row));
        out->failed |= value.failed;
        csvcell_put(out, bytes_of_buf(&value));
        if (sentences) buf_put_u8(out, ',');
        if (sentences) csvcell_put(out, report_sentence(report, row));
        if (marking.size > 0) buf_put_u8(out, ',');
        csvcell_put(out, bytes_of_buf(&marking));
        buf_put_u8(out, '\n');
    }
    out->failed |= marking.failed;
    buf_free(&marking);
    buf_free(&value);
}
