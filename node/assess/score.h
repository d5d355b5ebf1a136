/* score: how sure those who report a value are that it is bad now, as a number from 0 to 100. Each term can be shown and
   recalculated by hand (deploy/manual/SEARCH.md); nothing is blocked because of it. Pure. */
#ifndef NODE_SCORE_H
#define NODE_SCORE_H

#include "gossip/policy/policy_score.h"

#define SCORE_REPORTS_MAX  256
#define SCORE_NAME_BYTES   64
#define SCORE_ORIGIN_BYTES 64

enum score_count {
    SCORE_COUNTS,
    SCORE_COPY,    /* does not count: it has the same source or origin as a report that does */
    SCORE_EXPIRED, /* expired or revoked */
    SCORE_HARMLESS /* its author reports it as benign, or not for alerting */
};

struct score_report {
    char author[SCORE_NAME_BYTES], origin[SCORE_ORIGIN_BYTES]; /* the report's sender, and its original source */
    unsigned confidence;
    bool said; /* the report states its confidence */
    uint64_t age_ms;
    enum score_count counts;
    double worth; /* how much the report contributes to the score: 0 to 1 */
};

struct score {
    const struct policy_score *terms; /* the policy's scoring parameters; null or unset: the defaults */
    enum observable_kind kind;
    struct score_report reports[SCORE_REPORTS_MAX]; /* after score_end: sorted by worth, highest first */
    size_t count, more;                             /* more: reports that did not fit */
    uint64_t seen, harmless;                        /* numbers of agencies that saw the value, and that call it a false positive */
    double sources;                                 /* the combined value of the reports */
    unsigned points;
};

extern const struct policy_score score_defaults;
/* The parameters that apply to this score. */
const struct policy_score *score_terms(const struct score *score);
/* The number of days after which a report is worth half. */
unsigned score_half_life_days(const struct score *score);
void score_add(struct score *score, const struct score_report *report);
void score_end(struct score *score);
/* Appends the score, then each term of its formula on a line of its own. */
void score_explain(struct buf *out, const struct score *score);

#endif
