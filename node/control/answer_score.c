#include "node/control/answer_score.h"

#include "node/formats/stix/properties.h"
#include "node/formats/text/percent.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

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

/* Sighting agencies are named only if the author allows all readers to know them. Otherwise they count as one. */
static void sightings_add(struct answer_score *sum, const struct answer *answer) {
    uint64_t seen = 0, harmless = 0;
    struct pack_reader rows = pack_reader_of(answer->sightings.by.values);
    struct sighter_told told;
    if (!answer->counted) return;
    while (schema_next(&told, sighter_told_schema(), &rows)) {
        seen += told.counts[SIGHTING_SEEN] > 0;
        harmless += told.counts[SIGHTING_FALSE_POSITIVE] > 0 || told.opinion == OPINION_STRONGLY_DISAGREE;
    }
    if (seen == 0) seen = answer->sightings.counts[SIGHTING_SEEN] > 0;
    if (harmless == 0) harmless = answer->sightings.counts[SIGHTING_FALSE_POSITIVE] > 0;
    if (seen > sum->score.seen) sum->score.seen = seen;
    if (harmless > sum->score.harmless) sum->score.harmless = harmless;
}

bool answer_score_add(struct answer_score *sum, const struct answer *answer, bool *over) {
    const struct item *item = &answer->item;
    struct saying saying = {0};
    struct jsonwalk_fault fault;
    uint64_t said_ms = item->modified_ms ? item->modified_ms : answer->arrived_ms;
    if (jsonwalk_run(sum->walk, item->text, &saying, &fault) != OK) return false;
    struct score_report report = {
        .confidence = saying.confidence, .said = saying.said, .age_ms = sum->now_ms > said_ms ? sum->now_ms - said_ms : 0};
    text_copy(report.author, sizeof report.author, answer->author);
    /* Low trust in the author, from others' reports, lowers the confidence (deploy/manual/SEARCH.md). */
    if (answer->trust < 100) {
        unsigned confidence = report.said ? report.confidence : score_terms(&sum->score)->unsaid;
        report.confidence = (confidence * answer->trust + 50) / 100;
        report.said = true;
    }
    uint8_t room[UUID_CHARS];
    struct bytes creator = property_creator(item->text, room);
    text_copy(report.origin, sizeof report.origin, creator.size > 0 ? creator : item->id);
    if (answer->voice) snprintf(report.origin, sizeof report.origin, "voice %u", answer->voice);
    enum blockable_answer blocks = answer->blockable.answer;
    *over = item->revoked || (item->valid_until_ms > 0 && item->valid_until_ms <= sum->now_ms) || blocks == BLOCKABLE_REVOKED;
    if (blocks == BLOCKABLE_BENIGN || blocks == BLOCKABLE_TOLD) report.counts = SCORE_HARMLESS;
    if (*over) report.counts = SCORE_EXPIRED;
    score_add(&sum->score, &report);
    sightings_add(sum, answer);
    return true;
}
