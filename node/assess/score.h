/* score: how sure those who report a value are that it is bad now, as a number from 0 to 100. Each term can be shown and
   recalculated by hand (deploy/manual/SCORE.md); nothing is blocked because of it. Pure. */
#ifndef NODE_SCORE_H
#define NODE_SCORE_H

#include "gossip/policy/policy_score.h"

#define SCORE_REPORTS_MAX  256
#define SCORE_NAME_BYTES   64
#define SCORE_ORIGIN_BYTES 64

enum score_count {
    SCORE_COUNTS,
    SCORE_COPY,    /* of the same source, or passed on from the same origin, as one that counts */
    SCORE_EXPIRED, /* or revoked */
    SCORE_HARMLESS /* its author says that it is, or that nobody shall be alarmed by it */
};

struct score_report {
    char author[SCORE_NAME_BYTES], origin[SCORE_ORIGIN_BYTES]; /* the report's sender, and its original source */
    unsigned confidence;
    bool said; /* it says its confidence */
    uint64_t age_ms;
    enum score_count counts;
    double worth; /* 0 to 1 */
};

struct score {
    const struct policy_score *terms; /* null, or none given: the defaults */
    enum observable_kind kind;
    struct score_report reports[SCORE_REPORTS_MAX]; /* after score_end: the most worth first */
    size_t count, more;                             /* more: beyond them */
    uint64_t seen, harmless;                        /* agencies that saw it; that call it a false positive */
    double sources;                                 /* the combined value of the reports */
    unsigned points;
};

extern const struct policy_score score_defaults;
/* Those that hold for this score. */
const struct policy_score *score_terms(const struct score *score);
/* After so many days a report is worth half. */
unsigned score_half_life_days(const struct score *score);
void score_add(struct score *score, const struct score_report *report);
void score_end(struct score *score);
/* The terms, a line each, behind the result. */
void score_explain(struct buf *out, const struct score *score);

#endif
