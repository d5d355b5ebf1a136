/* reliability: estimates how reliable each source is and whether each claim is true, from the sources' votes. A source is judged
   only by sources that are independent of it; sources that vote together on disputed claims, or make the same errors, count as one.
   Weights are capped, and a source that was never confirmed has none. The node and the simulated community (tests/community/) share
   this estimator. Pure. */
#ifndef NODE_RELIABILITY_H
#define NODE_RELIABILITY_H

#include "crypto/bytes.h"

#define RELIABILITY_SOURCES_MAX 1024

/* One source's vote on one claim. A source votes at most once on a claim. */
struct reliability_vote {
    uint32_t claim, source;
    bool yes;
};

struct reliability_source {
    double right, wrong; /* how many of the source's votes independent sources confirmed, and contradicted */
    double yes, no;      /* weight of its vote for and against a claim, as log odds; 0: none yet */
};

struct reliability {
    const struct reliability_vote *votes; /* sorted by claim */
    size_t vote_count;
    uint32_t source_count, claim_count;
    struct reliability_source *sources;
    double *truth;  /* each claim's probability of being true */
    float *same;    /* matrix of the dependence between each pair of sources: 0 independent, 1 fully dependent */
    size_t *firsts; /* index of each claim's first vote, then the end of the last claim's votes */
    double prior;   /* logarithm of the odds that any claim is true */
};

/* Computes the whole estimate from the votes. ERR_MEMORY; ERR_RANGE: too many sources, or the votes are not sorted. */
enum err reliability_estimate(struct reliability *out, const struct reliability_vote *votes, size_t vote_count,
                              uint32_t source_count, uint32_t claim_count) MUST_USE;
void reliability_free(struct reliability *reliability);

#endif
