/* filter_pattern: a test of a filter that is a STIX pattern: does it match what an object says was observed, or the observable that
   the object is? */
#ifndef NODE_FILTER_PATTERN_H
#define NODE_FILTER_PATTERN_H

#include "gossip/records/item.h"

struct filter_pattern;

/* Null: it is no pattern that can be evaluated, or there is no memory. The text is borrowed for its life. */
struct filter_pattern *filter_pattern_new(struct bytes text);
void filter_pattern_free(struct filter_pattern *pattern); /* null is fine */
/* Indicators contain no observations. An evaluation that would take too long counts as no match. */
bool filter_pattern_fits(struct filter_pattern *pattern, const struct item *item);

#endif
