/* engines: the kinds of clusters that comity-sink feeds. */
#ifndef NODE_SINK_ENGINES_H
#define NODE_SINK_ENGINES_H

#include "node/sink/cluster.h"

/* An index of OpenSearch or Elasticsearch. The configured name is an alias of the index "comity-NAME": a write to a missing alias
   can be made to fail, where one to a missing index would create it without its mappings. */
extern const struct cluster_kind opensearch_kind;

/* A stream of NATS JetStream with one message for each subject: SUBJECT.object.KEY while the object is there, and
   SUBJECT.withdrawn.KEY for 30 days after its removal. */
extern const struct cluster_kind jetstream_kind;

#endif
