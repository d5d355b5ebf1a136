/* value_score: the combined confidence of all objects about a value that the value is malicious now, as `comity search --explain`
   computes it. Only objects that the client may read count. */
#ifndef NODE_VALUE_SCORE_H
#define NODE_VALUE_SCORE_H

#include "gossip/records/item.h"

struct sight;

/* Returns the value's score, 0 to 100. Reads other pages. */
unsigned value_score(const struct sight *sight, struct observable value);

struct dated_score {
    uint64_t at_ms;
    unsigned points;
};
/* Sets the `points` that the value has at each `at_ms`, by what the node holds now. Reads and parses each object once. */
void value_scores(const struct sight *sight, struct observable value, struct dated_score *scores, size_t count);

#endif
