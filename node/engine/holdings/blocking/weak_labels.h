/* weak_labels: the kept objects that are to get a stricter label (publish/kept_follow.h) while this node cannot write its log, as
   after a start until a peer has answered. Until they have that label, only the operator sees them. */
#ifndef NODE_WEAK_LABELS_H
#define NODE_WEAK_LABELS_H

#include "node/base/hashtable.h"
#include "node/engine/base/runtime/state.h"

#define WEAK_LABELS_RULE "label.due"

MODULE_STATE_AS(weak_labels, hashtable); /* a set of weak_labels_key */

static inline uint64_t weak_labels_key(uint64_t cursor) { return hashtable_hash(bytes_of(&cursor, sizeof cursor)); }

static inline bool weak_labels_have(const struct engine *engine, uint64_t cursor) {
    return weak_labels_of(engine)->count > 0 && hashtable_find(weak_labels_of(engine), weak_labels_key(cursor));
}

#endif
