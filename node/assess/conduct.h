/* conduct: counts the values reported by a source that other sources know to be false. Votes are weighted as in reliability.h:
   dependent sources count once, a newcomer does not count, and no track record makes a vote more than 95 % certain. In addition, a
   source's votes against another count only as often as it was confirmed elsewhere. So a colluding group cannot discredit anybody.
   Pure. */
#ifndef NODE_CONDUCT_H
#define NODE_CONDUCT_H

#include "node/assess/reliability.h"

struct conduct {
    const struct reliability *estimate;
    unsigned sampled;         /* the estimate sampled one in this many values */
    const struct vote *votes; /* every source's votes on the values that the judged source reports, sorted by claim */
    size_t vote_count;
    uint32_t accused;
    uint32_t own; /* a source whose vote alone proves a value false; UINT32_MAX: none */
    /* without a vote by `own`, this many independent sources must call a value false, and outweigh those that confirm it */
    unsigned voices;
};

/* Calls `found` for each claim that is false. False: no memory. */
bool conduct_judge(const struct conduct *conduct, void (*found)(void *context, uint32_t claim), void *context) MUST_USE;

#endif
