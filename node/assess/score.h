/* score: how sure those who report a value are that it is bad now, as a number from 0 to 100. Each term can be shown and
   recalculated by hand (deploy/manual/SEARCH.md); nothing is blocked because of it. Pure. */
#ifndef NODE_SCORE_H
#define NODE_SCORE_H

#include "gossip/policy/policy_score.h"

#define SCORE_REPORTS_MAX  256
#define SCORE_AGENCIES_MAX 64
#define SCORE_NAME_BYTES   64
#define SCORE_ORIGIN_BYTES 64

/* How an object counts. Only SCORE_COUNTS raises a score. */
enum score_count {
    SCORE_COUNTS,
    SCORE_COPY,       /* it has the same source or origin as a report that counts, or is part of a list that was passed on */
    SCORE_EXPIRED,    /* expired, revoked, or not valid yet */
    SCORE_HARMLESS,   /* its author says that the value is benign */
    SCORE_MENTION,    /* it names the value without reporting it: it is no indicator, or not for alerting */
    SCORE_RETRACTED,  /* its author has since called the value harmless */
    SCORE_WELL_KNOWN, /* the value is a popular name or part of the internet's infrastructure */
};
/* The word for it in JSON: "counts", "copy", ... */
const char *score_count_name(enum score_count counts);

struct score_report {
    char author[SCORE_NAME_BYTES], origin[SCORE_ORIGIN_BYTES]; /* the report's sender, and its original source */
    unsigned confidence;
    bool said;          /* the report states its confidence, or a grading or its author's reliability sets it */
    bool graded;        /* a grading went into the confidence */
    bool own;           /* this agency is the author */
    bool passed_on;     /* it is part of a list that repeats what others reported before */
    uint64_t age_ms;    /* since the value was last known to be in use */
    uint64_t stated_ms; /* when the author made this version; it orders one author's reports and benign verdicts */
    enum score_count counts;
    double worth; /* how much the report contributes to the score: 0 to 1 */
};

/* Distinct agencies, by a hash of their names. */
struct score_agencies {
    uint64_t hashes[SCORE_AGENCIES_MAX];
    size_t count;
};
void score_agencies_add(struct score_agencies *agencies, struct bytes name);

struct score {
    const struct policy_score *terms; /* the policy's scoring parameters; null or unset: the defaults */
    enum observable_kind kind;
    struct score_report reports[SCORE_REPORTS_MAX]; /* after score_end: sorted by worth, highest first */
    size_t count, more;                             /* more: reports that did not fit */
    struct score_agencies seers, doubters;          /* who saw the value, and who reports a false positive */
    /* Numbers of agencies that saw the value, and that call it harmless. score_end raises them to the number that it can name. */
    uint64_t seen, harmless;
    bool cleared;   /* after score_end: this agency has published the value as benign, which makes the score 0 */
    double sources; /* the combined value of the reports */
    unsigned points;
};

extern const struct policy_score score_defaults;
/* The parameters that apply to this score. */
const struct policy_score *score_terms(const struct score *score);
/* The number of days after which a report is worth half. */
unsigned score_half_life_days(const struct score *score);
void score_add(struct score *score, const struct score_report *report);
/* Computes `points`. It may be called again. */
void score_end(struct score *score);
/* Appends the score, then each term of its formula on a line of its own. */
void score_explain(struct buf *out, const struct score *score);

#endif
