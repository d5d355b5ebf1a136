#include "node/formats/sheets.h"

#include "node/formats/intake.h"
#include "node/formats/markings/outer_label.h"
#include "node/formats/office/workbook.h"
#include "node/formats/table/column.h"
#include "node/formats/table/repeats.h"
#include "node/formats/table/row_sink.h"
#include "node/formats/table/survey.h"
#include "node/formats/text/fold.h"
#include "node/formats/text/judgement.h"
#include "node/formats/values/prose.h"

#include <stdio.h>
#include <stdlib.h>

#define REMARK_BYTES 1024
#define SHOWN_BYTES  80

struct sheets {
    struct intake_options options; /* of the sheet under way */
    struct intake *intake;         /* its reader; null: its rows are passed over */
    struct survey survey;          /* carries the label if the caller has made none */
    struct repeats repeats;
    /* A file of an archive adds what its path says to the options. */
    struct marks marks;
    struct column_choices choices;
    char path[REMARK_BYTES];
    char remark[REMARK_BYTES]; /* a line about the workbook, without its form feed */
    size_t remark_size;
    bool remarking; /* such a line is under way */
    enum err error; /* sticky */
    /* of a sheet that its name sets aside: */
    char aside[SHOWN_BYTES + 1]; /* the name; "": there is no such sheet under way */
    uint64_t aside_lines;        /* that are not blank */
    bool line_counted;
};

bool sheets_likely(struct bytes head) {
    return head.size >= strlen(WORKBOOK_BEGIN) && memcmp(head.data, WORKBOOK_BEGIN, strlen(WORKBOOK_BEGIN)) == 0;
}

struct sheets *sheets_new(const struct intake_options *options) {
    struct sheets *sheets = calloc(1, sizeof *sheets);
    if (!sheets) return NULL;
    sheets->options = *options;
    sheets->options.repeats = &sheets->repeats;
    if (!options->survey) sheets->options.survey = &sheets->survey;
    return sheets;
}

void sheets_free(struct sheets *sheets) {
    if (!sheets) return;
    intake_free(sheets->intake);
    repeats_free(&sheets->repeats);
    free(sheets);
}

/* ERR_SYNTAX was reported, and concerns one sheet only. */
static void result_note(struct sheets *sheets, enum err err) {
    if (err != OK && err != ERR_SYNTAX) sheets->error = err;
}

static void aside_count(struct sheets *sheets, struct bytes rows) {
    for (size_t i = 0; i < rows.size; i++) {
        const bool filled = rows.data[i] > ' ' && rows.data[i] != ',';
        sheets->aside_lines += filled && !sheets->line_counted;
        sheets->line_counted = rows.data[i] != '\n' && (filled || sheets->line_counted);
    }
}

/* One refusal stands for the sheet, and counts as its first line. */
static void aside_end(struct sheets *sheets) {
    const struct intake_options *options = &sheets->options;
    char reason[INTAKE_REASON_BYTES], sound[2 * SHOWN_BYTES];
    const struct intake_place place = {.line = 1, .sheet = options->sheet, .sound = sound};
    snprintf(sound, sizeof sound, "lines of \"%s\", whose name says that it lists no indicators", sheets->aside);
    snprintf(reason, sizeof reason,
             "the name of the sheet \"%s\" says that it lists no indicators; if it does, rename it or say --format csv",
             sheets->aside);
    options->refuse(options->context, &place, NULL, reason);
    if (sheets->aside_lines > 1 && options->leave_out) options->leave_out(options->context, &place, sound, sheets->aside_lines - 1);
    sheets->aside[0] = 0;
    sheets->aside_lines = 0;
    sheets->line_counted = false;
}

static void sheet_end(struct sheets *sheets) {
    if (sheets->aside[0]) aside_end(sheets);
    if (sheets->intake) result_note(sheets, intake_finish(sheets->intake));
    intake_free(sheets->intake);
    sheets->intake = NULL;
    survey_sheet_end(sheets->options.survey);
}

/* A sheet's name is its heading: "Allowlist", "Victims", "References". */
static bool sets_aside(const char *name) {
    char text[2 * SHOWN_BYTES];
    snprintf(text, sizeof text, "%.*s:", SHOWN_BYTES, name);
    const enum prose_heading heading = prose_heading(bytes_of_text(text));
    (void)fold(text, sizeof text, bytes_of_text(name), false);
    text[strcspn(text, " ")] = 0;
    return heading == PROSE_HARMLESS || prose_cites(heading) || (judgement_victim(text) && strcmp(text, "affected") != 0);
}

/* `path`: the sheet's name, or the path of an archive's `member`. */
static void sheet_begin(struct sheets *sheets, uint64_t number, const char *path, bool member) {
    char name[SHOWN_BYTES + 1], reason[INTAKE_REASON_BYTES];
    const char *base = member && strrchr(path, '/') ? strrchr(path, '/') + 1 : path;
    struct outer_label outer = {0};
    sheets->options.sheet = number > 0 && number < UINT32_MAX ? (uint32_t)number : 1;
    struct intake_options own = sheets->options, *options = &own;
    snprintf(name, sizeof name, "%.*s", (int)strcspn(base, member ? "." : ""), base);
    if (options->format == INTAKE_AUTO && !intake_personal(options) && sets_aside(name)) {
        snprintf(sheets->aside, sizeof sheets->aside, "%.*s", SHOWN_BYTES, name);
        return;
    }
    struct row_reader *sink = options->columns ? options->columns->sink : NULL;
    if (member || sink) outer_label_path(&outer, bytes_of_text(path));
    if (sink) textlabel_merge(&sink->label, &outer.label);
    if (!sink && !outer_label_apply(&outer, options, &sheets->marks, reason)) {
        options->refuse(options->context, &(struct intake_place){.line = 1, .sheet = options->sheet}, NULL, reason);
        return;
    }
    if (member && options->columns) {
        snprintf(sheets->path, sizeof sheets->path, "%s", path);
        sheets->choices = *options->columns;
        sheets->choices.file = sheets->path;
        options->columns = &sheets->choices;
    }
    sheets->intake = intake_new(options);
    if (!sheets->intake) sheets->error = ERR_MEMORY;
}

static void remark_read(struct sheets *sheets) {
    const struct intake_options *options = &sheets->options;
    char *text;
    sheets->remark[sheets->remark_size] = 0;
    sheets->remark_size = 0;
    sheets->remarking = false;
    const uint64_t number = strtoull(sheets->remark + (sheets->remark[0] != 0), &text, 10);
    text += *text == ' ';
    sheet_end(sheets);
    if (sheets->remark[0] == WORKBOOK_LABEL) (void)textlabel_banner(&options->survey->label, bytes_of_text(text));
    if ((sheets->remark[0] == WORKBOOK_SHEET || sheets->remark[0] == WORKBOOK_MEMBER) && sheets->error == OK)
        sheet_begin(sheets, number, text, sheets->remark[0] == WORKBOOK_MEMBER);
    if (sheets->remark[0] == WORKBOOK_LEFT_OUT && options->leave_out)
        options->leave_out(options->context, &(struct intake_place){.line = 1}, text, number);
}

enum err sheets_feed(struct sheets *sheets, struct bytes chunk) {
    for (size_t at = 0; at < chunk.size && sheets->error == OK; at++) {
        if (!sheets->remarking) {
            const uint8_t *mark = memchr(chunk.data + at, '\f', chunk.size - at);
            const struct bytes rows = bytes_of(chunk.data + at, mark ? (size_t)(mark - chunk.data) - at : chunk.size - at);
            if (sheets->intake) result_note(sheets, intake_feed(sheets->intake, rows));
            if (sheets->aside[0]) aside_count(sheets, rows);
            at += rows.size;
            sheets->remarking = mark != NULL;
        } else if (chunk.data[at] == '\n') {
            remark_read(sheets);
        } else if (sheets->remark_size < REMARK_BYTES - 1) {
            sheets->remark[sheets->remark_size++] = (char)chunk.data[at];
        }
    }
    return sheets->error;
}

enum err sheets_finish(struct sheets *sheets) {
    if (sheets->error == OK) sheet_end(sheets);
    return sheets->error;
}
