/* hit_notes: what hit/no-hit keeps with a case (node/engine/holdings/own_records/case_rows.h). These rows reach all nodes of the
   agency, and are erased with the case. Only a subject contains a value, and only a subject's seed gives the blinding factors of
   that value, so erasing the subject leaves nothing to test a guess against. */
#ifndef NODE_HIT_NOTES_H
#define NODE_HIT_NOTES_H

#include "node/apps/hits/requests.h"
#include "node/engine/holdings/own_records/cases.h"
#include "node/engine/base/policy/hit_terms.h"

/* The kinds of rows, with their keys. */
enum {
    NOTE_LISTING = CASE_ROW_LISTING,
    /* a value or person that was asked about; the row's key is random, or derived from the value's place in its record */
    NOTE_SUBJECT,
    NOTE_QUESTION, /* a question that was sent; the row's key is the question's id */
    NOTE_RESULTS,  /* the partners' results for a question; the row's key is the question's id */
    NOTE_HIT,      /* a partner's hit on one value; the row's key is random */
    NOTE_HOSTS,    /* the case's URLs also hit for their hosts. A listing of release 0.6.0 has no such row, and discloses no more */
    NOTE_ALARM     /* a struct alarm_found (alarm_rows.h) */
};

const char *listing_mode_name(enum listing_mode mode);
/* Returns the uses of hit/no-hit (bits of enum hit_use) of which an agreement must allow at least one for a case to be listed in
   this mode. */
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
    struct bytes text; /* the value or person that was asked about, as particular_text writes it */
    uint64_t made_ms;
    const uint8_t *seed;     /* VOPRF_SEED_BYTES, from which the value's blinding factors are derived */
    struct schema_list keys; /* of struct hit_key */
};
SCHEMA_FOR(hit_subject);

/* A position in the walk through a case's records, counting their values of one kind. Row numbers are those of the asking node. */
struct hit_place {
    uint64_t row;    /* the case's records with lower row numbers lie before this position */
    uint32_t values; /* how many values of the record `row` lie before this position */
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
    /* for each value that was asked about: the key of its case row and the number of its comparison keys, HIT_REFERENCE_BYTES in
       all */
    struct bytes subjects;
    struct bytes partners;          /* their ids */
    uint8_t seed[VOPRF_SEED_BYTES]; /* the seed from which the blinding factors of the padding points are derived */
    uint8_t digest[HASH_BYTES];     /* a hash of the question's blinded points */
    /* For an automatic question. `begins`: it is the first of a pass through the case's values; `until`: the position at which the
       pass continues after it. */
    bool begins;
    struct hit_place until;
    bool unpadded;
    struct bytes group; /* the id of the community that was asked; empty: it was asked under agreements */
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
    HIT_UNLINKABLE,
    HIT_OFFLINE,
    HIT_NO_OFFER,
    HIT_NOT_ADMITTED,
    HIT_ABOVE_LABEL,
};
/* Why there is no answer, for people; "" for HIT_ANSWERED. */
const char *hit_outcome_text(enum hit_outcome outcome);
const char *hit_outcome_name(enum hit_outcome outcome); /* the same for programs, such as "no-list"; it never changes */

struct hit_result {
    uint8_t agency_id[AGENCY_ID_BYTES];
    enum hit_outcome outcome;
    uint64_t hits; /* the set of points that hit; a list may hit although another list's answer is missing */
    enum tlp tlp;  /* of a member's offer; TLP_NONE under agreements */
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
enum err hit_note_put(struct engine *engine, struct store_batch *batch, const struct hit_note *note);

/* The points of a question, as far as its subjects are still there. Views are valid until the next change of any case. */
struct hit_points {
    /* `count`: all blinded points of the question; `real`: the first ones, which stand for values, while the rest are padding */
    size_t count, real;
    struct hit_point {
        bool erased; /* the value behind this point was erased, so the point's other fields are not set */
        struct bytes input;
        const uint8_t *seed;
        enum comparison_grade grade;
        /* This field and the following ones are set only for a point that stands for a value, not for padding. */
        const uint8_t *subject_key;
        struct bytes text, record;
        uint64_t of_subject; /* a bit for each point of the question that stands for the same value or person as this one */
    } points[HIT_POINTS_MAX];
};
void hit_points_read(struct hit_points *out, const struct engine *engine, const uint8_t case_id[static CASE_ID_BYTES],
                     const struct hit_asked *asked);
/* Derives the blinding factor of a point that is not erased, and the point. */
enum err hit_point_make(uint8_t point[static VOPRF_POINT_BYTES], uint8_t blind[static VOPRF_SCALAR_BYTES],
                        const struct hit_points *points, const struct hit_asked *asked, size_t index);
void hit_points_digest(uint8_t out[static HASH_BYTES], struct bytes points);
/* A value in a hit/no-hit question may have several points. Is the point at `index` the first of its value, and has that value not
   been erased? */
bool hit_point_leads(const struct hit_points *points, size_t index);
/* The strongest grade among a set of real points that is not empty. */
enum comparison_grade hit_points_grade(const struct hit_points *points, uint64_t set);

#endif
