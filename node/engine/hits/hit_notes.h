/* hit_notes: what hit/no-hit keeps with a case (node/engine/cases/case_rows.h). These rows reach all nodes of the agency, and are
   erased with the case. Only a subject contains a value, and only a subject's seed gives the blinding factors of that value, so
   erasing the subject leaves nothing to test a guess against. */
#ifndef NODE_HIT_NOTES_H
#define NODE_HIT_NOTES_H

#include "node/control/requests_hits.h"
#include "node/engine/cases/cases.h"
#include "node/engine/policy/hit_terms.h"

/* The kinds of rows, with their keys. */
enum {
    NOTE_LISTING = CASE_ROW_NOTE, /* the first bytes of the partner's id */
    NOTE_SUBJECT,                 /* random, or derived from the place of the value in its record */
    NOTE_QUESTION,                /* the question's id */
    NOTE_RESULTS,                 /* the question's id */
    NOTE_HIT                      /* random */
};

const char *listing_mode_name(enum listing_mode mode);
/* The uses (enum hit_use) of which an agreement must allow one. */
uint32_t listing_mode_uses(enum listing_mode mode);

struct hit_listing {
    uint8_t agency_id[AGENCY_ID_BYTES];
    enum listing_mode mode;
    struct bytes by;
};
SCHEMA_FOR(hit_listing);

struct hit_key {
    enum comparison_grade grade;
    struct bytes key;
};
SCHEMA_FOR(hit_key);

/* A value or person that was asked about. Its row is about the own record that has the value, unless somebody typed the value. */
struct hit_subject {
    struct bytes text; /* as particular_text writes it */
    uint64_t made_ms;
    const uint8_t *seed;     /* VOPRF_SEED_BYTES */
    struct schema_list keys; /* of struct hit_key */
};
SCHEMA_FOR(hit_subject);

/* A place among the values of one kind in a case's records. Row numbers are those of the node that asks. */
struct hit_place {
    uint64_t row;    /* the records with lower numbers lie before it */
    uint32_t values; /* and so many values of the record with this number */
};

/* The questions that one command causes share the first bytes of their ids. */
#define HIT_GROUP_BYTES     8
#define HIT_REFERENCE_BYTES (CASE_KEY_BYTES + 1)

/* A question as it was sent. Its points are the keys of its subjects, in order, and then the padding. */
struct hit_asked {
    uint8_t id[HIT_ID_BYTES], node_id[NODE_ID_BYTES];
    enum comparison_kind kind;
    enum hit_use use; /* HIT_COVERT if that is the use towards any of the partners */
    uint64_t asked_ms;
    struct bytes by;
    struct bytes subjects;          /* for each, the key of its row and the number of its keys: HIT_REFERENCE_BYTES */
    struct bytes partners;          /* their ids */
    uint8_t seed[VOPRF_SEED_BYTES]; /* of the padding's blinding factors */
    uint8_t digest[HASH_BYTES];     /* of the points */
    /* Of a regular question: it is the first of a pass through the case, and the pass goes on here. */
    bool begins;
    struct hit_place until;
};
SCHEMA_FOR(hit_asked);

/* How a question to one partner ended. The numbers below HIT_WAITING are the partner's refusals (enum hit_refusal). */
enum hit_outcome {
    HIT_ANSWERED = HIT_NOT_REFUSED,
    HIT_WAITING = HIT_REFUSAL_MAX + 1,
    HIT_SILENT,
    HIT_INVALID,
    HIT_LIST_CHANGED,
    HIT_INTERRUPTED,
    HIT_NO_POLICY,
    HIT_NO_AGREEMENT,
    HIT_NOT_TRUSTED,
    HIT_OLDER_RELEASE,
};
/* Why there is no answer, for people; "" for HIT_ANSWERED. */
const char *hit_outcome_text(enum hit_outcome outcome);

struct hit_result {
    uint8_t agency_id[AGENCY_ID_BYTES];
    enum hit_outcome outcome;
    uint64_t hits; /* the set of points that hit; a list may hit although another list's answer is missing */
};
SCHEMA_FOR(hit_result);

struct hit_results {
    struct schema_list results; /* of struct hit_result */
};
SCHEMA_FOR(hit_results);

/* The latest word of one partner on one value was a hit. */
struct hit_found {
    uint8_t agency_id[AGENCY_ID_BYTES];
    uint8_t subject[CASE_KEY_BYTES];
    uint8_t question[HIT_ID_BYTES];
    enum comparison_kind kind;
    enum comparison_grade grade;
    uint64_t found_ms;
};
SCHEMA_FOR(hit_found);

/* Encodes `record` and stores it with the case. `about`: as in struct case_row. */
struct hit_note {
    const uint8_t *case_id, *key;
    uint64_t kind;
    struct bytes about;
    const struct schema *schema;
    const void *record;
};
enum err hit_note_put(struct engine *engine, struct store_batch *batch, const struct hit_note *note) MUST_USE;

/* The points of a question, as far as its subjects are still there. Views are valid until the next change of any case. */
struct hit_points {
    size_t count, real; /* `real` points come before the padding */
    struct hit_point {
        bool erased; /* nothing else is known of it */
        struct bytes input;
        const uint8_t *seed;
        enum comparison_grade grade;
        /* Of a real point: */
        const uint8_t *subject_key;
        struct bytes text, record;
        uint64_t of_subject; /* the set of points that have the same subject */
    } points[HIT_POINTS_MAX];
};
void hit_points_read(struct hit_points *out, const struct engine *engine, const uint8_t case_id[static CASE_ID_BYTES],
                     const struct hit_asked *asked);
/* Derives the blinding factor of a point that is not erased, and the point. */
enum err hit_point_make(uint8_t point[static VOPRF_POINT_BYTES], uint8_t blind[static VOPRF_SCALAR_BYTES],
                        const struct hit_points *points, const struct hit_asked *asked, size_t index) MUST_USE;
void hit_points_digest(uint8_t out[static HASH_BYTES], struct bytes points);
/* Is this the first point of a subject that is still there? */
bool hit_point_leads(const struct hit_points *points, size_t index);
/* The strongest grade among a set of real points that is not empty. */
enum comparison_grade hit_points_grade(const struct hit_points *points, uint64_t set);

#endif
