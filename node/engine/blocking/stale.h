/* stale: the policy's `stale_after` ends the blocking of a value by a report that has no end date and was not repeated for a time.
   A report counts from its arrival at this node, or from its last renewal (node/engine/sources/renewals.h). Without that setting,
   an address blocks for 90 days, a URL for 180 and a name for 365, and what is in a list's current edition for as long as it is.

   Reports go stale only at midnight UTC. So those who keep a blocking export start again once a day, and need no clock of their
   own. They also do when a stale report is renewed, at most once in STALE_REVIVED_MS. */
#ifndef NODE_STALE_H
#define NODE_STALE_H

#include "node/engine/objects/object.h"
#include "node/engine/runtime/state.h"

#define STALE_RULE       "stale_after"
#define STALE_REVIVED_MS 60000

struct stale {
    /* When the object was last renewed; 0: never. Set by the module that keeps the renewals. */
    uint64_t (*renewed_ms)(const struct engine *engine, const struct object_view *view);
    uint64_t day;        /* since 1970: the last for which consumers were told */
    bool revived;        /* a stale report was renewed, and consumers do not know yet */
    uint64_t revived_ms; /* monotonic: they are not told before */
};
MODULE_STATE(stale);

struct policy_settings;
/* After how many days a value of this kind goes stale; 0: never. */
unsigned stale_days(const struct policy_settings *policy, enum observable_kind kind);
/* Is this object too old to block a value of this kind, if it has no end date? `dated_ms`: as in its claim. */
bool stale_is(struct engine *engine, const struct object_view *view, uint64_t dated_ms, enum observable_kind kind);
/* An item of this block is being renewed. `before_ms`: its last renewal so far; 0: none. */
void stale_renewed(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq, uint64_t before_ms);
/* Appends all that decides which reports are stale today; nothing if none can be. */
void stale_terms_put(struct buf *out, const struct engine *engine);
void stale_work(struct engine *engine);

#endif
