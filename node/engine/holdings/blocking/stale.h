/* stale: addresses and names change hands, so a report without an end date blocks only for a time (the policy's `stale_after`).
   Say B passes on a vendor's event of 2016. It arrives at A today, and its address must not be blocked.

   A report is as old as the latest of its own date (claims.h), its sightings and its renewals
   (node/engine/sharing/sources/renewals.h). No date counts as later than its arrival. What stands in a list's current edition is as
   old as that edition, and without the setting it never goes stale.

   Reports go stale only at midnight UTC. So those who keep a blocking export start again on the day on which a report that was
   found fresh runs out, and need no clock of their own. They also do when a stale report is renewed or sighted, at most once in
   STALE_REVIVED_MS. */
#ifndef NODE_STALE_H
#define NODE_STALE_H

#include "node/engine/holdings/objects/object.h"
#include "node/engine/base/runtime/state.h"

#define STALE_RULE       "stale_after"
#define STALE_REVIVED_MS 60000

struct stale {
    /* When the object was last renewed, and sighted; 0: never. Set by the modules that know it. */
    uint64_t (*renewed_ms)(const struct engine *engine, const struct object_view *view);
    uint64_t (*sighted_ms)(const struct engine *engine, const struct object_view *view);
    bool sightings_known; /* sighted_ms answers for the stored objects */
    uint64_t day;         /* since 1970: the last for which consumers were told */
    /* The first day on which a report goes stale that was found fresh, and that day as the store has it; 0: there is none. */
    uint64_t due_day, stored_day;
    bool revived;        /* a stale report was renewed or sighted, and consumers do not know yet */
    uint64_t revived_ms; /* monotonic: they are not told before */
};
MODULE_STATE(stale);

struct claim;
struct policy_settings;
/* After how many days a value of this kind goes stale; 0: never. */
unsigned stale_days(const struct policy_settings *policy, enum observable_kind kind);
/* Is the item an indicator with a value that its own date makes stale at `now_ms`? */
bool stale_by_date(const struct policy_settings *policy, const struct item *item, uint64_t now_ms);
/* Is this object too old to block a value of this kind? `claim`: the object's; null: it is read if that is needed. */
bool stale_is(struct engine *engine, const struct object_view *view, const struct claim *claim, enum observable_kind kind);
/* Item `index` of this block is being renewed. `before_ms`: its last renewal so far; 0: none. Views end. */
void stale_renewed(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq, uint32_t index,
                   uint64_t before_ms);
/* Would a sighting at `seen_ms` make a stale object with this id fresh? Views end. */
bool stale_revived_by(struct engine *engine, struct bytes id, uint64_t seen_ms);
/* Appends the settings that decide which reports are stale. */
void stale_terms_put(struct buf *out, const struct engine *engine);
/* Takes the due day that the store has. True: that day has come, so consumers must start again. */
bool stale_due(struct engine *engine, uint64_t stored_day);
void stale_work(struct engine *engine);

#endif
