#include "node/control/readers/answer_score.h"

#include "node/assess/grading.h"
#include "node/formats/stix/properties.h"
#include "node/formats/text/percent.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* an object whose validity begins within this time counts as valid already, because its author's clock may be ahead */
#define CLOCKS_APART_MS (10 * 60 * 1000ull)

/* --- the confidence given in an object's text --- */

struct saying {
    size_t depth;
    bool next;
    unsigned confidence;
    bool said;
};

static void on_open(void *context, bool object) {
    struct saying *saying = context;
    (void)object;
    saying->depth++;
    saying->next = false;
}

static void on_close(void *context, bool object) {
    struct saying *saying = context;
    (void)object;
    saying->depth--;
}

static void on_key(void *context, struct bytes key) {
    struct saying *saying = context;
    saying->next = saying->depth == 1 && bytes_equal_text(key, "confidence");
}

static void on_string(void *context, struct bytes value) {
    struct saying *saying = context;
    (void)value;
    saying->next = false;
}

static void on_scalar(void *context, enum jsonwalk_scalar scalar, struct bytes number) {
    struct saying *saying = context;
    if (saying->next && scalar == JSONWALK_NUMBER) saying->said = percent_read(&saying->confidence, number);
    saying->next = false;
}

static const struct jsonwalk_events events = {on_open, on_close, on_key, on_string, on_scalar};

enum err answer_score_init(struct answer_score *sum) {
    *sum = (struct answer_score){.walk = jsonwalk_new(&events)};
    return sum->walk ? OK : ERR_MEMORY;
}

void answer_score_free(struct answer_score *sum) { jsonwalk_free(sum->walk); }

void answer_score_begin(struct answer_score *sum, enum observable_kind kind, const struct policy_score *terms, uint64_t now_ms) {
    sum->score = (struct score){.kind = kind, .terms = terms};
    sum->now_ms = now_ms;
}

/* --- the objects --- */

static void text_copy(char *out, size_t size, struct bytes text) {
    snprintf(out, size, "%.*s", (int)text.size, text.size > 0 ? (const char *)text.data : "");
}

/* Adds the agencies that saw the object, or call it a false positive, to the score. Their names are known only if the object's
   author lets all readers know them; otherwise they count as one agency together. Returns true if the author itself calls its
   object false. */
static bool sightings_add(struct score *score, const struct answer *answer) {
    uint64_t seen = 0, harmless = 0;
    struct pack_reader rows = pack_reader_of(answer->sightings.by.values);
    struct sighter_told told;
    bool retracted = false;
    if (!answer->counted) return false;
    while (schema_next(&told, sighter_told_schema(), &rows)) {
        const bool doubts = told.counts[SIGHTING_FALSE_POSITIVE] > 0 || told.opinion == OPINION_STRONGLY_DISAGREE;
        const bool saw = told.counts[SIGHTING_SEEN] > 0;
        if (saw) score_agencies_add(&score->seers, told.name);
        if (doubts) score_agencies_add(&score->doubters, told.name);
        seen += saw;
        harmless += doubts;
        retracted = retracted || (doubts && bytes_equal(told.name, answer->author));
    }
    if (seen == 0) seen = answer->sightings.counts[SIGHTING_SEEN] > 0;
    if (harmless == 0) harmless = answer->sightings.counts[SIGHTING_FALSE_POSITIVE] > 0;
    if (seen > score->seen) score->seen = seen;
    if (harmless > score->harmless) score->harmless = harmless;
    return retracted;
}

/* Sets the report's confidence: the lower of the confidence that the object states and the one that its information's grade (such
   as the 2 in Admiralty B2) stands for, scaled by its source's grade and by the author's reliability. */
static void confidence_set(struct score_report *report, const struct score *score, const struct answer *answer,
                           struct saying saying) {
    struct marks marks;
    struct grading grading = {.source = 100};
    if (marks_decode(&marks, answer->item.marks) == OK) grading = grading_of(&marks);
    unsigned confidence = saying.said ? saying.confidence : score_terms(score)->unsaid;
    if (grading.information > 0 && (!saying.said || grading.information < confidence)) confidence = grading.information;
    report->confidence = (confidence * grading.source * answer->trust + 5000) / 10000;
    report->graded = grading.information > 0 || grading.source < 100;
    report->said = saying.said || report->graded || answer->trust < 100;
}

/* When the value was last known to be in use. A date after the object's arrival would keep it young for ever, so it is not
   believed. */
static uint64_t current_ms(const struct answer *answer) {
    const uint64_t seen_ms = property_last_seen_ms(answer->item.text);
    uint64_t ms = seen_ms ? seen_ms : property_moment_ms(answer->item.text, "valid_from");
    if (ms == 0) ms = answer->item.modified_ms;
    if (ms == 0 || ms > answer->arrived_ms) ms = answer->arrived_ms;
    if (seen_ms == 0 && answer->evidence.renewed_ms > ms) ms = answer->evidence.renewed_ms;
    return answer->evidence.sighted_ms > ms ? answer->evidence.sighted_ms : ms;
}

static enum score_count count_of(const struct answer_score *sum, const struct answer *answer, bool retracted) {
    const enum blockable_answer blocks = answer->blockable.answer;
    if (blocks == BLOCKABLE_NOTHING || blocks == BLOCKABLE_TOLD) return SCORE_MENTION;
    if (answer->blockable.from_ms > sum->now_ms + CLOCKS_APART_MS) return SCORE_EXPIRED;
    if (blocks == BLOCKABLE_BENIGN) return SCORE_HARMLESS;
    if (answer->evidence.well_known) return SCORE_WELL_KNOWN;
    return retracted ? SCORE_RETRACTED : SCORE_COUNTS;
}

bool answer_term_read(struct answer_term *out, const struct answer_score *sum, const struct answer *answer) {
    const struct item *item = &answer->item;
    struct saying saying = {0};
    struct jsonwalk_fault fault;
    if (jsonwalk_run(sum->walk, item->text, &saying, &fault) != OK) return false;
    struct score_report report = {.own = answer->evidence.own,
                                  .passed_on = answer->evidence.passed_on,
                                  .stated_ms = item->modified_ms ? item->modified_ms : answer->arrived_ms};
    text_copy(report.author, sizeof report.author, answer->author);
    confidence_set(&report, &sum->score, answer, saying);
    uint8_t room[UUID_CHARS];
    struct bytes creator = property_creator(item->text, room);
    text_copy(report.origin, sizeof report.origin, creator.size > 0 ? creator : item->id);
    if (answer->voice) snprintf(report.origin, sizeof report.origin, "voice %u", answer->voice);
    *out = (struct answer_term){report, current_ms(answer)};
    return true;
}

void answer_term_add(struct answer_score *sum, const struct answer_term *term, const struct answer *answer, bool *over) {
    const struct item *item = &answer->item;
    struct score_report report = term->report;
    report.age_ms = sum->now_ms > term->since_ms ? sum->now_ms - term->since_ms : 0;
    *over = item->revoked || (item->valid_until_ms > 0 && item->valid_until_ms <= sum->now_ms) ||
            answer->blockable.answer == BLOCKABLE_REVOKED;
    /* Sightings of an object that calls its value benign are ignored: a "false positive" on such an object does not say that the
       value is harmless. */
    const bool retracted = answer->blockable.answer != BLOCKABLE_BENIGN && sightings_add(&sum->score, answer);
    report.counts = *over ? SCORE_EXPIRED : count_of(sum, answer, retracted);
    struct pack_reader names = pack_reader_of(answer->evidence.doubters.values);
    for (uint32_t i = 0; i < answer->evidence.doubters.count && answer->blockable.answer != BLOCKABLE_BENIGN; i++)
        score_agencies_add(&sum->score.doubters, pack_read_str(&names));
    score_add(&sum->score, &report);
}

bool answer_score_add(struct answer_score *sum, const struct answer *answer, bool *over) {
    struct answer_term term;
    if (!answer_term_read(&term, sum, answer)) return false;
    answer_term_add(sum, &term, answer, over);
    return true;
}
