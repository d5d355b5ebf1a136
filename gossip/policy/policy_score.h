/* policy_score: the parameters of the score of a value (deploy/manual/SCORE.md), as the policy file sets them. */
#ifndef GOSSIP_POLICY_SCORE_H
#define GOSSIP_POLICY_SCORE_H

#include "gossip/records/item.h"

struct policy_score {
    bool given;                                     /* the file says something; else the defaults hold (node/assess/score.h) */
    unsigned half_life_days[OBSERVABLE_KIND_COUNT]; /* after so many a report is worth half; from 1 */
    unsigned unsaid;                                /* the confidence of an object that says none, 0 to 100 */
    unsigned seen;                                  /* percent of what is missing to 1 that an agency adds which saw the value */
    unsigned seen_max;                              /* more of them make no difference */
    unsigned false_positive;                        /* percent that an agency takes away which calls it a false positive */
};

#endif
