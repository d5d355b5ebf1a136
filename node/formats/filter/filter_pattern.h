/* filter_pattern: a filter test that is a STIX pattern. It matches an observed-data object's observations, or an object that is
   itself an observable. */
#ifndef NODE_FILTER_PATTERN_H
#define NODE_FILTER_PATTERN_H

#include "gossip/records/item.h"

struct filter_pattern;

/* Returns null if the pattern cannot be evaluated or memory runs out. The text must outlive the result. */
struct filter_pattern *filter_pattern_new(struct bytes text);
void filter_pattern_free(struct filter_pattern *pattern); /* accepts null */
/* True if the item matches the pattern. Indicators never match, because they contain no observations. An evaluation that would take
   too long counts as no match. */
bool filter_pattern_fits(struct filter_pattern *pattern, const struct item *item);

#endif
