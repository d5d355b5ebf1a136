/* overrules: knows which values are called benign or revoked by an indicator that may cancel other reports. Few are, so a verdict
   on any other value needs no look-up in the index. The module follows the stored claims (claims.h) when the node is idle or a
   reader waits, and so also makes the summaries that are missing.

   Consumers that keep the objects of a blocking export are reset when such an indicator comes, goes, starts or ends while another
   object has its value. Meta "overruled-at": the cursor and the wall time up to which they have been told. */
#ifndef NODE_OVERRULES_H
#define NODE_OVERRULES_H

#include "node/engine/holdings/blocking/cancels.h"
#include "node/engine/holdings/blocking/crowds.h"
#include "node/engine/base/runtime/module.h"
#include "node/engine/base/runtime/state.h"

struct overrules {
    /* the indicators up to this store position have been read into the table of benign and revoked values */
    uint64_t at;
    /* an indicator that calls a value benign or revokes it makes consumers fetch everything again; that has been done for all such
       indicators up to this store position. Saved under the meta key "overruled-at" */
    uint64_t told, told_ms;
    /* Why the indicators after `at` cannot be read, and the monotonic time of the next attempt. The table never passes over damage,
       because that may hide a benign verdict. */
    enum err stalled;
    uint64_t retry_ms;
    uint64_t lapses; /* counts the changes of which `touched` could not name all values */
    uint64_t rounds;
    struct crowds holders,
        versions; /* the newest objects of a value, for verdict_attach; the ids that were touched in this round */
    struct cancels table;
    struct buf taken; /* for each cursor, whether its object was read for the table, and is in it */
    /* For each of the first spans, whether the last run has found nothing in it for the table or for consumers. */
    bool *idle_spans;
    size_t idle_count;
    uint64_t turn_ms; /* the next wall time at which an indicator of the table starts or ends; 0: never */
    /* consumers of blocking exports must still be reset, because an indicator that cancels other reports has arrived or was
       removed */
    bool fence;
    /* A fence is a numbered mark among the withdrawals that makes consumers fetch everything again. own_fence: the number of the
       last fence for blocking exports that this module set. other_fence: the number of the last fence before it that another module
       set. */
    uint64_t own_fence, other_fence;
    /* the newest store position at the last check, to notice arrivals; and the monotonic time from which the node counts as idle */
    uint64_t seen_end, idle_ms;
    /* Callback for each value whose verdict may have changed because an indicator that contains the value was removed, replaced or
       cancelled. It is not called when a new indicator merely reports the value. May be null. */
    void (*touched)(struct engine *engine, struct observable value, bool overrules);
    struct claims claims; /* the iterator with which this module reads the stored claims (what indicators say about values) */
    /* a second iterator over the stored claims, reserved for verdict_attach, which computes the verdict on an object that is being
       sent to a reader */
    struct claims attached;
};
MODULE_STATE(overrules);

enum err overrules_load(struct engine *engine);
void overrules_free(struct engine *engine);
void overrules_work(struct engine *engine);
void overrules_withdrawn(struct engine *engine, struct store_batch *batch, const struct withdrawn *object);

/* For node/store/handover.h: which spans need not be read again. The table itself has hashes of erased values, and is not kept. */
struct handover;
void overrules_hand_over(const struct engine *engine, struct handover *handover);
bool overrules_take_over(struct engine *engine, struct handover *handover) MUST_USE;

/* Reads further stored indicators into the table of benign and revoked values, for a few milliseconds. May read pages, which
   invalidates earlier views into pages. True: the table is complete up to store position `goal`. */
bool overrules_reach(struct engine *engine, uint64_t goal);
/* Makes the table complete for one value while the module is behind: the index finds the objects, and each is read only once. */
void overrules_take_value(struct engine *engine, struct observable value);
/* For who cannot do without the table: OK, or the damage at which it stands still. That counts as a read of the caller's that
   failed. */
enum err overrules_stalled(struct engine *engine);
/* Returns the number of the last reset (fence) of the consumers of blocking exports that this module did not cause. The number
   changes when the policy, the never-block lists or the quarantine change. */
uint64_t overrules_other_fence(const struct engine *engine);

#endif
