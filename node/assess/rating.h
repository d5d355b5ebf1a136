/* rating: counts how often other sources confirmed and contradicted each source. The count is direct, without iteration, so that
   these rules hold for all inputs:
   - A vote against a source never raises its rating, and a vote for it never lowers it.
   - A report that this agency calls false is contradicted, whatever others say.
   - Whoever denies a report, and this agency always, is not contradicted by a single other source.
   - A claim on which nobody else votes counts for nothing, so a source without evidence has full trust.
   - A source contradicts another only about as often as it was itself confirmed on other claims.
   The votes must be independent: remove lists that were passed on first (copies.h). Pure. */
#ifndef NODE_RATING_H
#define NODE_RATING_H

#include "crypto/bytes.h"

#define RATING_SOURCES_MAX 1024
#define RATING_NOBODY      UINT32_MAX
#define RATING_TRUST_LEAST 25 /* minimum trust of any source, in percent */

/* One source's vote on one claim. A source votes at most once on a claim. */
struct vote {
    uint32_t claim, source;
    bool yes;
};

struct votes {
    const struct vote *list; /* the sources' votes, sorted by the claim that they are about */
    size_t count;
    uint32_t source_count, claim_count;
    uint32_t own; /* the index that this agency itself has among the voting sources; RATING_NOBODY if it is not among them */
};

struct rating {
    double right, wrong; /* right: how many of the source's votes other sources confirmed. wrong: how many they contradicted. */
};

/* Counts how often each source was confirmed and contradicted by other sources, and writes one rating per source to `out`.
   ERR_MEMORY; ERR_RANGE: too many sources, or the votes are out of range or not sorted. */
enum err rating_count(struct rating *out, const struct votes *votes);
/* Returns the trust in a source: the percentage by which the confidence of its reports is scaled. `taken_back`: the number of
   reports that the source withdrew itself. */
unsigned rating_trust(struct rating rating, uint64_t taken_back);
/* The weight of the source's opinion of others' reports, 0 to 1. It is 0 until somebody has confirmed the source. */
double rating_standing(struct rating rating);

#endif
