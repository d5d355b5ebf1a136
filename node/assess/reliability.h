/* reliability: estimates which claims are true, what each source's vote is worth, and which sources vote as a faction. The node
   uses it to decide whether disputed reports are false (conduct.h); a source's trust comes from rating.h. The node and the
   simulated community (tests/community/) share this estimator. Pure. */
#ifndef NODE_RELIABILITY_H
#define NODE_RELIABILITY_H

#include "node/assess/rating.h"

struct reliability_source {
    struct rating rating;
    double yes, no; /* the weight of this source's vote for a claim (yes) and against one (no), as log odds */
};

struct reliability {
    struct votes votes;
    struct reliability_source *sources;
    double *truth; /* each claim's probability of being true */
    float *same;   /* for each pair of sources, the degree to which they belong to one faction: 0 (independent) to 1 */
    /* for each claim, the index of its first vote in the list of votes; one more element marks the end of the last claim's votes */
    size_t *firsts;
};

/* Estimates from the votes which claims are true, what each source's vote is worth, and which sources form factions. `out` keeps a
   pointer to the votes. Fails like rating_count. */
enum err reliability_estimate(struct reliability *out, const struct votes *votes);
void reliability_free(struct reliability *reliability);

#endif
