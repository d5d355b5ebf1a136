/* value_score: the combined confidence of all objects about a value that the value is malicious now, as `comity search --explain`
   computes it. Only objects that the client may read count. */
#ifndef NODE_VALUE_SCORE_H
#define NODE_VALUE_SCORE_H

#include "gossip/records/item.h"

struct sight;

/* Returns the value's score, 0 to 100. Reads other pages. */
unsigned value_score(const struct sight *sight, struct observable value);

#endif
