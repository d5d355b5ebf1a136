/* policy_score: the parameters of the score of a value (deploy/manual/SEARCH.md), as the policy file sets them. */
#ifndef GOSSIP_POLICY_SCORE_H
#define GOSSIP_POLICY_SCORE_H

#include "gossip/records/item.h"

struct policy_score {
    /* The policy file has a score section. If false, the defaults apply (node/assess/score.h). */
    bool given;
    unsigned half_life_days[OBSERVABLE_KIND_COUNT]; /* days after which a report is worth half; at least 1 */
    unsigned unsaid;                                /* the confidence of an object that states none, 0 to 100 */
    /* each agency that reports a sighting of the value raises its score by this percentage of the remaining distance to the
       maximum */
    unsigned seen;
    unsigned seen_max; /* the most agencies whose sightings of a value count towards its score */
    /* Each agency that reports a false positive lowers the score by this percentage. */
    unsigned false_positive;
};

#endif
