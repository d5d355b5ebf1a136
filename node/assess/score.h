/* score: how sure those who report a value are that it is bad now, as a number from 0 to 100. Each term can be shown and
   recalculated by hand (deploy/manual/SEARCH.md); nothing is blocked because of it. Pure.

   node/control/readers/answer_score.h turns each object into a term, for commands and for
   node/engine/serving/query/value_score.c. */
#ifndef NODE_SCORE_H
#define NODE_SCORE_H

#include "gossip/policy/policy_score.h"

#define SCORE_REPORTS_MAX  256
#define SCORE_AGENCIES_MAX 64
#define SCORE_NAME_BYTES   64
#define SCORE_ORIGIN_BYTES 64

/* Whether an object that contains a value adds to the value's score, and if not, why. Only SCORE_COUNTS raises a score. */
enum score_count {
    SCORE_COUNTS,
    /* the report does not raise the score: it has the same author or origin as a report that does, or is part of a list copied from
       another source */
    SCORE_COPY,
    SCORE_EXPIRED,  /* the report does not raise the score: it is expired, revoked, or not valid yet */
    SCORE_HARMLESS, /* the object does not raise the score: it says that the value is benign */
    /* the object does not raise the score: it only mentions the value, because it is no indicator, or is not meant for alerting */
    SCORE_MENTION,
    SCORE_RETRACTED, /* the report does not raise the score: its author has since called the value harmless */
    /* the report does not raise the score: the value is a popular name or part of the internet's infrastructure */
    SCORE_WELL_KNOWN,
};
/* Returns the name of an enum score_count value for JSON output: "counts", "copy", ... */
const char *score_count_name(enum score_count counts);

struct score_report {
    /* author: the agency that sent the report. origin: a key for its original source, by which copies of one report are
       recognised. */
    char author[SCORE_NAME_BYTES], origin[SCORE_ORIGIN_BYTES];
    unsigned confidence;
    /* the confidence is not the default: the report states it, or it comes from a grading or from the author's reliability */
    bool said;
    /* a grade of the report's source or information, such as Admiralty B2, was used to compute the confidence */
    bool graded;
    bool own;           /* this agency itself wrote the report of the value */
    bool passed_on;     /* the report is part of a list that repeats what other agencies reported before */
    uint64_t age_ms;    /* time since the value was last known to be in use */
    uint64_t stated_ms; /* when the author made this version; it orders one author's reports and benign verdicts */
    enum score_count counts;
    double worth; /* how much the report contributes to the score: 0 to 1 */
};

/* A set of agencies without duplicates; each is stored as a hash of its name. */
struct score_agencies {
    uint64_t hashes[SCORE_AGENCIES_MAX];
    size_t count;
};
void score_agencies_add(struct score_agencies *agencies, struct bytes name);

struct score {
    const struct policy_score *terms; /* the policy's scoring parameters; null or unset: the defaults */
    enum observable_kind kind;
    /* the reports of the value; score_end sorts them by their contribution to the score, highest first */
    struct score_report reports[SCORE_REPORTS_MAX];
    /* count: number of reports in the array `reports`. more: number of further reports that did not fit into it. */
    size_t count, more;
    /* seers: the agencies that reported a sighting of the value. doubters: those that reported it as a false positive. */
    struct score_agencies seers, doubters;
    /* Numbers of agencies that saw the value, and that call it harmless, including anonymous ones. score_end raises them to at
       least the numbers of named agencies in `seers` and `doubters`. */
    uint64_t seen, harmless;
    bool cleared;   /* after score_end: this agency has published the value as benign, which makes the score 0 */
    double sources; /* the reports' combined worth, 0 to 1, before sightings are applied: 1 - (1 - a) x (1 - b) x ... */
    unsigned points;
};

extern const struct policy_score score_defaults;
/* Returns the scoring parameters that apply to this score: the policy's, or else the defaults. */
const struct policy_score *score_terms(const struct score *score);
/* The number of days after which a report is worth half. */
unsigned score_half_life_days(const struct score *score);
void score_add(struct score *score, const struct score_report *report);
/* Computes the value's score, `points`, from the reports and sightings added so far. It may be called more than once. */
void score_end(struct score *score);
/* Appends the score, then each term of its formula on a line of its own. */
void score_explain(struct buf *out, const struct score *score);

#endif
