/* conduct: how many of the values that a source reports do others know to be false? Their words count as in the estimate of
   reliability.h: sources that are one voice count once, a newcomer's word does not count, and no record makes a word more than 95 %
   sure. Besides, a source speaks against another one only as often as it was confirmed elsewhere. So a group that lies together
   brings nobody into disrepute. Pure. */
#ifndef NODE_CONDUCT_H
#define NODE_CONDUCT_H

#include "node/assess/reliability.h"

struct conduct {
    const struct reliability *estimate;
    unsigned sampled;                     /* the estimate looked at one of so many values */
    const struct reliability_vote *votes; /* all that is said of the values that the source reports, by claim */
    size_t vote_count;
    uint32_t accused;
    uint32_t own;    /* whose word is enough; UINT32_MAX: nobody's */
    unsigned voices; /* else so many independent sources must call a value false, with more weight than those who confirm it */
};

/* Calls `found` for each claim that is false. False: no memory. */
bool conduct_judge(const struct conduct *conduct, void (*found)(void *context, uint32_t claim), void *context) MUST_USE;

#endif
