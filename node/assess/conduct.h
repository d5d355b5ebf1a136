/* conduct: counts the values reported by a source that other sources know to be false. Votes are weighted as in reliability.h:
   dependent sources count once, a newcomer does not count, and no track record makes a vote more than 95 % certain. In addition, a
   source's votes against another count only as often as it was confirmed elsewhere. So a colluding group cannot discredit anybody.
   Pure. */
#ifndef NODE_CONDUCT_H
#define NODE_CONDUCT_H

#include "node/assess/reliability.h"

struct conduct {
    const struct reliability *estimate;
    /* to save memory, the estimate of the sources' reliability was computed from only one in this many reported values */
    unsigned sampled;
    /* all sources' votes on those values that are reported by the source whose false reports are being counted; sorted by claim */
    const struct vote *votes;
    size_t vote_count;
    uint32_t accused;
    /* index of the trusted source (this agency) whose vote alone is enough to prove a reported value false; UINT32_MAX: there is
       none */
    uint32_t own;
    /* a reported value counts as false only if this many independent sources vote against it and outweigh the sources that confirm
       it, or if the trusted source `own` votes against it */
    unsigned voices;
};

/* Calls `found` for each claim of the judged source that the other sources' votes show to be false. Returns false if out of
   memory. */
bool conduct_judge(const struct conduct *conduct, void (*found)(void *context, uint32_t claim), void *context) MUST_USE;

#endif
