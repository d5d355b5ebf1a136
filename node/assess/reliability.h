/* reliability: how far a source's word goes, and whether a claim is true, from who said what of it. Sources are judged by others
   alone that are independent of them: those that come together where there is dispute, or make the same errors, count as one.
   Weights are capped, and who was never confirmed has none. The node and the simulated community (tests/community/) share this one
   estimator. Pure. */
#ifndef NODE_RELIABILITY_H
#define NODE_RELIABILITY_H

#include "crypto/bytes.h"

#define RELIABILITY_SOURCES_MAX 1024

/* One word about one claim: a source says it once. */
struct reliability_vote {
    uint32_t claim, source;
    bool yes;
};

struct reliability_source {
    double right, wrong; /* so many of its votes were confirmed, or contradicted, by independent sources */
    double yes, no;      /* weight of its vote for and against a claim, as log odds; 0: none yet */
};

struct reliability {
    const struct reliability_vote *votes; /* by claim */
    size_t vote_count;
    uint32_t source_count, claim_count;
    struct reliability_source *sources;
    double *truth;  /* of each claim: 0 to 1 */
    float *same;    /* source_count x source_count: 0 independent, 1 the same voice */
    size_t *firsts; /* of each claim's votes, and their end */
    double prior;   /* logarithm of the odds that any claim is true */
};

/* Everything is made from the votes. ERR_MEMORY, ERR_RANGE: too many sources, or votes that are not in order. */
enum err reliability_estimate(struct reliability *out, const struct reliability_vote *votes, size_t vote_count,
                              uint32_t source_count, uint32_t claim_count) MUST_USE;
void reliability_free(struct reliability *reliability);

#endif
