/* community: simulated agencies that vote on whether values are bad. Some err, some copy others, and some try to mislead. struct
   community_parameters has all inputs of a run; community_families has those that `make evaluate` uses. */
#ifndef TESTS_COMMUNITY_H
#define TESTS_COMMUNITY_H

#include "crypto/random.h"
#include "node/assess/reliability.h"

/* An extra behaviour of the last member: it reports all targets (the claims that are chosen for an attack). */
enum community_burst {
    BURST_NONE,
    BURST_FRAMED, /* the last member's reports are true, and the colluders call them false */
    BURST_FALSE   /* the last member's reports are false, and nobody colludes on them */
};

struct community_parameters {
    uint64_t seed;
    uint32_t members;
    uint32_t claims; /* ordinary claims, without the colluders' targets */
    double votes;    /* average number of votes on a claim */
    double bad;      /* fraction of the claims that are true */
    /* Of a member's conclusions that a value is harmless, the fraction that it says aloud. Members publish what they think bad, and
       seldom deny a report. Below 1, a claim that nobody reports does not exist. */
    double denies;
    double error, error_max; /* a member's error rate: the average and the worst */
    double hard;             /* fraction of the claims on which everybody errs more often */
    double busy;             /* how unequally members vote: 0 all alike, 1 a few cast most votes */
    double copiers, copied;  /* fraction of members that copy another one, and fraction of its votes that they copy */
    uint32_t colluders;      /* number of members that lie together about the target claims, and are honest otherwise */
    uint32_t targets;        /* claims on which all colluders cast the same false vote */
    double attend;           /* fraction of the targets on which each colluder votes */
    double disguise;         /* a colluder's votes on ordinary claims, relative to an honest member's; 0: it only lies */
    enum community_burst burst;
};

struct community_family {
    const char *name;
    struct community_parameters parameters;
};
/* Ends with one without a name. The first is the usual mesh: little overlap, and almost only votes for a claim. */
extern const struct community_family community_families[];
/* The parameters of the family with this name; null: there is none. */
const struct community_parameters *community_family(const char *name);

struct community {
    struct vote *votes; /* sorted by claim */
    size_t vote_count;
    uint32_t members, claims;
    bool *truth, *target; /* for each claim: whether it is true, and whether the colluders target it */
};

void community_make(struct community *out, const struct community_parameters *parameters);
void community_free(struct community *community);
struct votes community_votes(const struct community *community);

/* --- accuracy.c: how many claims each method judges rightly --- */
enum method { METHOD_MAJORITY, METHOD_DAWID_SKENE, METHOD_COMITY, METHODS };
struct accuracy {
    double right[METHODS], claims;
};
/* Adds a community's ordinary claims to of[0], and its targets to of[1]. */
enum err accuracy_add(struct accuracy of[static 2], const struct community *community);
/* The same for `seeds` communities with these parameters. */
enum err accuracy_measure(struct accuracy of[static 2], struct community_parameters parameters, unsigned seeds);

/* --- baselines.c: standard methods for comparison; each writes every claim's probability of being true --- */
void majority(const struct community *community, double *truth);
/* Dawid and Skene, 1979: expectation-maximisation with a confusion matrix for each source. */
void dawid_skene(const struct community *community, double *truth);

#endif
