/* metrics_consumers: metrics of the consumers of new and withdrawn objects: subscriptions, the live feed and hooks. Part of the
   engine. */
#ifndef NODE_METRICS_CONSUMERS_H
#define NODE_METRICS_CONSUMERS_H

#include "node/control/metrics.h"

struct engine;

#define METRICS_SUBSCRIPTIONS_MAX 64 /* at most this many subscriptions get metrics of their own */
/* A subscription that has unread objects and was not read for this long counts as abandoned by its consumer. */
#define METRICS_STALE_MS (3600 * 1000u)

void metrics_consumers(struct engine *engine, struct metrics *out);

#endif
