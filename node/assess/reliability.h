/* reliability: estimates which claims are true, what each source's vote is worth, and which sources vote as a faction. The node
   uses it to decide whether disputed reports are false (conduct.h); a source's trust comes from rating.h. The node and the
   simulated community (tests/community/) share this estimator. Pure. */
#ifndef NODE_RELIABILITY_H
#define NODE_RELIABILITY_H

#include "node/assess/rating.h"

struct reliability_source {
    struct rating rating;
    double yes, no; /* weight of its vote for and against a claim, as log odds */
};

struct reliability {
    struct votes votes;
    struct reliability_source *sources;
    double *truth;  /* each claim's probability of being true */
    float *same;    /* for each pair of sources, how far they are one faction: 0 to 1 */
    size_t *firsts; /* index of each claim's first vote, then the end of the last claim's votes */
};

/* Computes the whole estimate. It keeps the pointer to the votes. Fails like rating_count. */
enum err reliability_estimate(struct reliability *out, const struct votes *votes) MUST_USE;
void reliability_free(struct reliability *reliability);

#endif
