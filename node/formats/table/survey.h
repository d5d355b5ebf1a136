/* survey: what must be known of a whole list or table before any of it is published: whether it is one at all, which label covers
   all of it, and which of its rules it cancels. The readers fill it in a first reading (intake_survey). Pure. */
#ifndef NODE_SURVEY_H
#define NODE_SURVEY_H

#include "node/formats/markings/textlabel.h"
#include "node/formats/table/announced.h"
#include "node/formats/stix/personal_rows.h"
#include "node/formats/text/foreign.h"
#include "node/formats/text/input.h"
#include "node/formats/values/valueset.h"

/* Zero-initialise it, and release it with survey_free. */
struct survey {
    enum intake_format format;         /* of a list or table, so that no later reading has to detect it again; else INTAKE_AUTO */
    struct textlabel label;            /* covers every value */
    struct intake_place label_place;   /* where its strictest part stands */
    char refusal[INTAKE_REASON_BYTES]; /* why nothing is published, unless the operator names the format; may be empty */
    struct valueset cancelled;         /* names that an ad blocker's list allows again, if `cancels` */
    bool cancels;
    struct announced announced;
    struct personal_rows persons;  /* only of an input that the operator calls personal data */
    struct intake_place undecoded; /* of the first bytes that are not UTF-8 and would be stored; line 0: there are none */

    /* The rows of JSON that bring columns which its first rows lack (jsonrows.c). If there are any, the survey is made `again`. */
    struct buf late;
    bool again;

    bool running; /* the first reading is under way: nothing is generated */
    bool failed;  /* memory ran out */
    /* A marking between two values of a sheet heads a section. Any other is a title or a footer, and covers the whole input. */
    struct textlabel pending;                 /* the markings since the last value */
    struct intake_place place, pending_place; /* of the line under way; of the strictest of those markings */
    uint64_t line;                            /* of the sheet's last value; 0: it had none yet */
    uint64_t read, indented, unreadable, shapes[FOREIGN_SHAPE_COUNT]; /* lines */
};

void survey_free(struct survey *survey);

/* What the readers tell it. Each does nothing unless `survey` is running; it may be null. */
void survey_line(struct survey *survey, const struct intake_place *place); /* the line that is read next */
void survey_value(struct survey *survey, uint64_t line);
void survey_indented(struct survey *survey); /* the next value of a list does not begin its line */
void survey_heading(struct survey *survey, const struct textlabel *label);
void survey_sentence(struct survey *survey, struct bytes text); /* a text outside the rows, which may name a label */
void survey_unreadable(struct survey *survey, struct bytes line);
void survey_cancel(struct survey *survey, struct observable value);
void survey_sheet_end(struct survey *survey);
/* A row is about a person, whose name may be empty. */
void survey_person(const struct intake_options *options, const struct intake_place *place, struct bytes name);

/* Refuses a line whose bytes are not UTF-8. After a survey, that refuses the whole input. */
void survey_undecoded(const struct intake_options *options, const struct intake_place *place);

void survey_end(struct survey *survey); /* ends the first reading */

/* The input's persons. Null: every part gets the options' marks as they are. */
const struct personal_rows *survey_persons(const struct intake_options *options);
bool survey_cancelled(const struct survey *survey, struct observable value);

#endif
