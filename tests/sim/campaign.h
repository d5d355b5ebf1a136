/* campaign: many seeds, on several cores; what fails is told, replayed and made small. */
#ifndef TESTS_SIM_CAMPAIGN_H
#define TESTS_SIM_CAMPAIGN_H

#include "tests/sim/run.h"

#include <stdio.h>

struct campaign {
    struct run_options options;
    uint64_t from, count;
    bool all_profiles; /* the seed's number chooses */
    unsigned jobs;
    double seconds;      /* of real time; 0: until all are done */
    unsigned twice_each; /* with `twice`: only every so many seeds; 0 for all */
    bool twice, hashes, no_shrink, tell, first;
    FILE *other; /* what another build printed with `hashes` for these seeds, to be compared by the one worker; null: nothing */
};

/* Everything that workers add up; in memory that they share. */
struct campaign_sum {
    _Atomic uint64_t next, done, failed, events, virtual_ms, entries, converge_ms, differing;
    struct situations situations;
    char broken[256]; /* the first verdict */
};

/* False when anything broke or differed. */
bool campaign_run(const struct campaign *campaign, struct campaign_sum *sum);
int campaign_main(int count, char **words);

#endif
