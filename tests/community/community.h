/* community: made-up agencies that say of values whether they are bad, some of them wrongly, some after others, and some to
   mislead. All that a run depends on stands in struct community_parameters; community_usual has the values that `make evaluate`
   uses. */
#ifndef TESTS_COMMUNITY_H
#define TESTS_COMMUNITY_H

#include "crypto/random.h"
#include "node/assess/reliability.h"

/* What the last member does besides: it reports all targets. */
enum community_burst {
    BURST_NONE,
    BURST_FRAMED, /* they are true, and the colluders call them false */
    BURST_FALSE   /* they are false, and nobody colludes about them */
};

struct community_parameters {
    uint64_t seed;
    uint32_t members;
    uint32_t claims;         /* besides those that colluders chose */
    double votes;            /* on a claim, on average */
    double bad;              /* part of the claims that are true */
    double error, error_max; /* of a member: on average, and of the worst */
    double hard;             /* part of the claims on which everybody errs more often */
    double busy;             /* how unequally members speak: 0 all alike, 1 a few say most */
    double copiers, copied;  /* part of the members that copy another one, and how many of its words */
    uint32_t colluders;      /* they are honest about everything but their targets */
    uint32_t targets;        /* claims about which all of them say the same falsehood */
    double attend;           /* part of the targets on which each of them speaks */
    double disguise;         /* of what an honest member says of ordinary claims, so much is said by a colluder: 0 only lies */
    enum community_burst burst;
};

extern const struct community_parameters community_usual;

struct community {
    struct reliability_vote *votes; /* by claim */
    size_t vote_count;
    uint32_t members, claims;
    bool *truth, *target; /* of each claim */
};

void community_make(struct community *out, const struct community_parameters *parameters);
void community_free(struct community *community);

/* --- baselines.c: what others would conclude; 0 to 1 for each claim --- */
void majority(const struct community *community, double *truth);
/* Dawid and Skene, 1979: expectation-maximisation with a confusion matrix for each source. */
void dawid_skene(const struct community *community, double *truth);

#endif
