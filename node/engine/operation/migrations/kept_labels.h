/* kept_labels: release 0.7.0 took every import for a source of its own, and raised a MISP event without its parts. So its stores
   may keep a partner's TLP:RED value, or a part of a TLP:RED event, as TLP:GREEN. One pass after the upgrade raises those objects
   (publish/kept_follow.h), and a notice says which tokens lose values by that. What has already left under too
   weak a label goes to left_weak.h.

   The ledger tells which blocks are *spared*: a user had named an own source, or a console user or token wrote them, who may not
   have seen the partner's object and must not learn of it now. Each node has its own ledger, so it raises what it wrote itself, and
   what revoked nodes wrote.

   ROW_KEPT_LABELS: a struct kept_progress. */
#ifndef NODE_KEPT_LABELS_H
#define NODE_KEPT_LABELS_H

#include "gossip/records/label.h"
#include "node/base/hashtable.h"
#include "node/engine/base/runtime/state.h"

/* It is stored as its numbers. */
struct kept_progress {
    uint64_t after, before; /* the items between these cursors are left; `before` 0: none */
    uint64_t raised;
    uint64_t lost[TLP_RED]; /* by a reader's strictest label: the values of raised objects that it could read */
    uint64_t old_end;       /* the cursor at which the store ended at the upgrade, for objects/old_warnings.h */
};

struct kept_labels {
    struct kept_progress progress;
    uint64_t ledger_at;      /* the rows up to this number were read since the start */
    bool ledger_read;        /* and that is all of them */
    bool source_named;       /* by the last of those rows that tells of a source, and no block has followed yet */
    struct hashtable spared; /* blocks, by a hash of node and number */
    uint64_t retry_ms;       /* monotonic */
};
MODULE_STATE(kept_labels);

enum err kept_labels_load(struct engine *engine);
void kept_labels_work(struct engine *engine);
void kept_labels_free(struct engine *engine);

#endif
