/* sink_metrics: serves /metrics for Prometheus from a thread of its own, so also while the sink waits for the cluster. */
#ifndef NODE_SINK_METRICS_H
#define NODE_SINK_METRICS_H

#include "node/sink/follower.h"

struct MHD_Daemon;

/* `listen`: "ADDRESS:PORT". Borrows the gauges. Null: nobody can listen there. */
struct MHD_Daemon *sink_metrics_start(const char *listen, struct sink_gauges *gauges);
void sink_metrics_stop(struct MHD_Daemon *daemon); /* accepts null */

#endif
