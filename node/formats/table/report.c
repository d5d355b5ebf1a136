#include "node/formats/table/report.h"

#include "gossip/codec/pack.h"
#include "node/base/fields.h"
#include "node/formats/text/csvcell.h"
#include "node/formats/text/encoding.h"
#include "node/formats/text/html.h"
#include "node/formats/values/observable.h"

#include <inttypes.h>
#include <stdio.h>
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

static void on_counted(void *count, const struct extract_value *found) {
    *(size_t *)count +=
        found->value.kind != OBSERVABLE_TEXT || found->print != TLSPRINT_NONE; /* no code page changes a CVE number */
}

static size_t values_count(struct bytes line, void *total) {
    size_t count = 0;
    if (extract_text(line, on_counted, &count) != OK) count++;
    *(size_t *)total += count;
    return count;
}

/* The first line that is not UTF-8, and in which some code page shows a value; 0: there is none. */
static uint64_t undecoded_line(struct bytes text) {
    SCOPED struct buf room = {0};
    uint64_t line = 0;
    size_t values = 0;
    if (encoding_unmarked_wide(text)) return 1;
    for (; text.size > 0 && values == 0; line++) (void)encoding_legible(&room, fields_split(&text, '\n'), values_count, &values);
    return values > 0 ? line : 0;
}

static enum err refuse(struct report *report, uint64_t line, const char *reason) {
    snprintf(report->reason, sizeof report->reason, "line %" PRIu64 ": %s", line, reason);
    report->count = report->taken = 0;
    return ERR_FORMAT;
}

enum err report_read(struct report *report, struct bytes text) {
    (void)textlabel_read(&report->label, text); /* also of a refused text, from which a caller may still take identifiers */
    if (!report->converted && html_likely(text))
        return refuse(report, 1, "this is the source of a web page: paste the text that the page shows");
    const uint64_t line = undecoded_line(text);
    if (line > 0) return refuse(report, line, ENCODING_REFUSAL);
    if (extract_text(text, on_found, report) != OK || report->texts.failed) return ERR_MEMORY;
    /* A value's sentence may begin in another line. */
    for (size_t i = 0; i < report->count; i++)
        if (!pack_utf8_valid(report_sentence(report, &report->rows[i]))) report->rows[i].sentence_size = 0;
    links_settle(report);
    untaken_find(&report->untaken, text);
    return OK;
}

void report_free(struct report *report) {
    free(report->rows);
    buf_free(&report->texts);
    *report = (struct report){0};
}

bool report_takes(const struct report *report, const struct report_row *row) {
    if (row->aside == EXTRACT_FORWARDER) return report->forwarder;
    return report->all || row->aside == EXTRACT_INDICATOR;
}

struct bytes report_value(const struct report *report, const struct report_row *row) {
    return bytes_of(report->texts.data + row->at, row->value_size);
}

struct bytes report_sentence(const struct report *report, const struct report_row *row) {
    return bytes_of(report->texts.data + row->at + row->value_size, row->sentence_size);
}

void report_table(struct buf *out, const struct report *report, bool sentences) {
    SCOPED struct buf marking = {0}, value = {0};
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
}
