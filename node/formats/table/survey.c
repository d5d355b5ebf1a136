#include "node/formats/table/survey.h"
#include "node/formats/text/advice.h"
#include "node/formats/text/encoding.h"

#include <inttypes.h>
#include <stdio.h>

#define UNREADABLE_MIN 10 /* fewer lines than this prove nothing about a file */
#define SHAPED_MIN     3  /* unless they have the shape of another kind of file */

static bool runs(const struct survey *survey) { return survey && survey->running; }

void survey_free(struct survey *survey) {
    if (survey->cancels) valueset_free(&survey->cancelled);
    buf_free(&survey->late);
    personal_rows_free(&survey->persons);
    *survey = (struct survey){0};
}

static void label_add(struct textlabel *label, struct intake_place *found, const struct textlabel *more,
                      struct intake_place place) {
    if (textlabel_said(more) && (more->tlp > label->tlp || !textlabel_said(label))) *found = place;
    textlabel_merge(label, more);
}

void survey_line(struct survey *survey, const struct intake_place *place) {
    if (runs(survey)) survey->place = *place;
}

void survey_value(struct survey *survey, uint64_t line) {
    if (!runs(survey)) return;
    if (textlabel_said(&survey->pending)) {
        if (survey->line == 0) label_add(&survey->label, &survey->label_place, &survey->pending, survey->pending_place);
        survey->pending = (struct textlabel){0};
    }
    survey->read += line != survey->line;
    survey->line = line;
}

void survey_indented(struct survey *survey) {
    if (runs(survey)) survey->indented++;
}

void survey_heading(struct survey *survey, const struct textlabel *label) {
    if (runs(survey)) label_add(&survey->pending, &survey->pending_place, label, survey->place);
}

void survey_sentence(struct survey *survey, struct bytes text) {
    struct textlabel label = {0};
    if (runs(survey) && textlabel_read(&label, text)) label_add(&survey->label, &survey->label_place, &label, survey->place);
}

void survey_unreadable(struct survey *survey, struct bytes line) {
    if (!runs(survey)) return;
    const enum foreign_shape shape = foreign_shape(line);
    survey->shapes[shape]++;
    survey->unreadable += shape != FOREIGN_INDICATOR;
}

void survey_undecoded(const struct intake_options *options, const struct intake_place *place) {
    if (runs(options->survey) && options->survey->undecoded.line == 0) options->survey->undecoded = *place;
    options->refuse(options->context, place, NULL, ENCODING_REFUSAL);
}

void survey_person(const struct intake_options *options, const struct intake_place *place, struct bytes name) {
    if (runs(options->survey) && intake_personal(options)) personal_rows_note(&options->survey->persons, place, name);
}

void survey_cancel(struct survey *survey, struct observable value) {
    if (!runs(survey)) return;
    survey->cancels = survey->cancels || valueset_init(&survey->cancelled, 1);
    survey->failed |= !survey->cancels || !valueset_add(&survey->cancelled, value);
}

const struct personal_rows *survey_persons(const struct intake_options *options) {
    const struct survey *survey = options->survey;
    if (!intake_personal(options) || options->marks->police || options->own_records || !survey || survey->running) return NULL;
    return survey->persons.any && !survey->persons.failed ? &survey->persons : NULL;
}

bool survey_cancelled(const struct survey *survey, struct observable value) {
    return survey && survey->cancels && valueset_has(&survey->cancelled, value.kind, value.value);
}

void survey_sheet_end(struct survey *survey) {
    if (!runs(survey)) return;
    label_add(&survey->label, &survey->label_place, &survey->pending, survey->pending_place);
    survey->pending = (struct textlabel){0};
    survey->line = 0;
    survey->place = (struct intake_place){0};
}

void survey_end(struct survey *survey) {
    static const char *const kinds[FOREIGN_SHAPE_COUNT] = {[FOREIGN_SETTING] = "a configuration",
                                                           [FOREIGN_CODE] = "a program or a configuration",
                                                           [FOREIGN_MARKUP] = "a web page",
                                                           [FOREIGN_LOG] = "a log",
                                                           [FOREIGN_WORDS] = "notes or a report"};
    const uint64_t *shapes = survey->shapes;
    enum foreign_shape most = FOREIGN_SETTING;
    survey_sheet_end(survey);
    personal_rows_end(&survey->persons);
    survey->running = false;
    for (enum foreign_shape shape = FOREIGN_SETTING; shape < FOREIGN_WORDS; shape++)
        if (shapes[shape] > shapes[most]) most = shape;
    const uint64_t shaped = survey->unreadable - shapes[FOREIGN_WORDS];
    const bool other = shaped >= SHAPED_MIN && shaped >= shapes[FOREIGN_WORDS];
    /* However long its lists of addresses are, a configuration has them below its settings. */
    const bool nested = other && survey->indented >= survey->read;
    if (!nested && (survey->unreadable <= survey->read || !(other || survey->unreadable >= UNREADABLE_MIN))) return;
    snprintf(survey->refusal, sizeof survey->refusal,
             ADVISED("%" PRIu64 " of %" PRIu64 " lines cannot be read: this seems to be %s, so nothing of it is published",
                     "; --format list or --format csv takes the lines that can be read, and names the others"),
             survey->unreadable, survey->unreadable + survey->read, kinds[other ? most : FOREIGN_WORDS]);
}
