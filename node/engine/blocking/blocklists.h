/* blocklists: keeps current, for each set of rights that has asked, which values have the verdict "block" (verdicts.h).

   A list is in memory and holds keyed hashes, not values. It is filled from the stored claims (claims.h) when it is first asked
   for. After that, new indicators are weighed as they come, and a value is decided again when one of its indicators is removed,
   replaced or overruled, or comes into force or ends. Only a change of the policy, the lists, the quarantine, the pins or the
   groups has all claims weighed again, and consumers then still get only the differences. */
#ifndef NODE_BLOCKLISTS_H
#define NODE_BLOCKLISTS_H

#include "node/engine/blocking/blockset.h"
#include "node/engine/blocking/claims.h"
#include "node/engine/runtime/principal.h"
#include "node/engine/runtime/state.h"

#define BLOCKLISTS_MAX 32 /* the list that was unused for longest makes room */

/* Values that have to be decided again. */
struct doubts {
    struct buf values; /* for each: kind 1, length 2, the value */
    size_t done;       /* bytes of `values` that were decided */
    size_t work;       /* what deciding them has cost (verdict_witness) */
    bool all;          /* too many to keep, or unknown ones: all claims have to be weighed */
};

struct blocklist {
    struct principal rights;
    struct blockset set;
    uint64_t at; /* the claims up to this cursor are in the set */
    /* A pass over all claims is under way, and its result will replace the set. `passes` counts those that began. */
    bool passing;
    uint64_t passes;
    /* The state of all else that verdicts depend on, when the last pass began. `conditions` counts only if `conditional`
       (verdict_reader). */
    uint64_t terms, conditions;
    bool conditional;
    struct doubts doubts;
    /* For each span of cursors, the next wall time at which one of its indicators comes into force or ends; 0: never. */
    uint64_t *turns_ms;
    size_t span_count;
    uint64_t turn_ms, looked_ms; /* the earliest of them; the wall time of the last look */
    unsigned users, senders;     /* replies under way, and those of them that are sending */
    uint64_t used_ms, sent_ms;   /* monotonic times of the last request, and of the last values sent */
};

struct blocklists {
    struct blocklist *lists[BLOCKLISTS_MAX]; /* null: free */
    struct doubts coming;                    /* of all lists, once the removal that is being written is on disk */
    struct claims claims;
};
MODULE_STATE(blocklists);

/* The list for the principal's labels and groups. Call blocklist_leave after use. ERR_MEMORY; ERR_BUSY: all lists are in use. */
enum err blocklist_enter(struct engine *engine, const struct principal *principal, struct blocklist **out) MUST_USE;
void blocklist_leave(struct engine *engine, struct blocklist *list);

/* How current a list has to be: as of a moment, so that a busy node cannot keep a request waiting. */
struct blocklist_goal {
    uint64_t cursor, passes;
};
struct blocklist_goal blocklist_goal(const struct engine *engine, const struct blocklist *list);
/* True if the list needs no work. */
bool blocklist_current(struct engine *engine, struct blocklist *list);
/* Works on the list for a few milliseconds. OK: it has reached the goal. ERR_BUSY: call again. ERR_IO, ERR_CORRUPT, ERR_MEMORY. */
enum err blocklist_refresh(struct engine *engine, struct blocklist *list, struct blocklist_goal goal) MUST_USE;

void blocklists_work(struct engine *engine);
void blocklists_stored(struct engine *engine, uint64_t ticket);
void blocklists_free(struct engine *engine);

#endif
