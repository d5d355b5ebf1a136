/* blocklists: keeps current, for each set of rights that has asked, which values have the verdict "block" (verdicts.h).

   A list is in memory and holds keyed hashes, not values. It is filled from the stored claims (claims.h) when it is first asked
   for. After that, new indicators are weighed as they come, and a value is decided again when one of its indicators is removed,
   replaced or overruled, or comes into force or ends. Only a change of the policy, the lists, the quarantine, the pins or the
   groups has all claims weighed again, and consumers then still get only the differences. An orderly stop leaves the lists to the
   next start (node/engine/engine_handover.c). */
#ifndef NODE_BLOCKLISTS_H
#define NODE_BLOCKLISTS_H

#include "node/engine/holdings/blocking/blockset.h"
#include "node/engine/holdings/blocking/claims.h"
#include "node/engine/base/runtime/principal.h"
#include "node/engine/base/runtime/state.h"

#define BLOCKLISTS_MAX 32 /* most blocklists in memory; a further one replaces the list that was unused for longest */

/* A queue of values whose verdicts may have changed, so that it must be decided again whether they belong on a blocklist. */
struct doubts {
    struct buf values; /* the values that need a new verdict, each as kind (1 byte), length (2 bytes) and value */
    size_t done;       /* how many bytes at the start of the queue `values` have already got their new verdicts */
    size_t work;       /* what deciding them has cost (verdict_witness) */
    /* the blocklist must be rebuilt from all indicators, because the values that need a new verdict are too many or unknown */
    bool all;
};

struct blocklist {
    struct principal rights;
    struct blockset set;
    uint64_t at; /* the blocklist reflects the stored indicators up to this store position */
    /* True while the blocklist is being rebuilt from all stored indicators. `passes` counts the rebuilds that have begun. */
    bool passing;
    uint64_t passes;
    bool flawed; /* a read failed while it was brought up to date: it is given to nobody before a new rebuild */
    /* Fingerprints taken when the blocklist's last rebuild began; a change triggers another rebuild. `terms` covers the policy, the
       never-block lists and the quarantine. `conditions` covers groups, agreements and permissions, and is compared only if a
       verdict depended on those (`conditional`). */
    uint64_t terms, conditions;
    bool conditional;
    struct doubts doubts;
    /* For each span of STORE_SPAN_CURSORS store positions, the next wall time at which an indicator stored there comes into force
       or ends; 0: never. */
    uint64_t *turns_ms;
    size_t span_count;
    /* turn_ms: the next time at which any indicator comes into force or ends (0: never); looked_ms: when the list was last
       refreshed, to detect a clock that is set back (both wall clock) */
    uint64_t turn_ms, looked_ms;
    /* For each kind of value, the count of `changes` at which one of its reports was last weighed, or a value decided again. */
    uint64_t changed[OBSERVABLE_KIND_COUNT];
    /* users: replies in progress that use this blocklist; senders: how many of these replies are sending values now */
    unsigned users, senders;
    /* monotonic times at which this blocklist was last requested, and at which its values were last sent to a client */
    uint64_t used_ms, sent_ms;
};

struct blocklists {
    struct blocklist *lists[BLOCKLISTS_MAX]; /* the blocklists in memory, one for each set of access rights; null: a free slot */
    /* values that need a new verdict in every blocklist; handed to the lists once no removal of objects is being written to disk */
    struct doubts coming;
    struct claims claims;
    uint64_t changes; /* to any list */
};
MODULE_STATE(blocklists);

/* Finds or creates the blocklist for the principal's labels and groups. Call blocklist_leave after use. ERR_MEMORY; ERR_BUSY: there
   is no room for a new list, because all lists are in use. */
enum err blocklist_enter(struct engine *engine, const struct principal *principal, struct blocklist **out);
void blocklist_leave(struct engine *engine, struct blocklist *list);
/* The blocklist for these rights as it was last brought up to date; null if nobody has asked for it. */
const struct blocklist *blocklist_find(const struct engine *engine, const struct principal *principal);

/* How up to date a blocklist must be to answer a request. The goal is fixed when the request arrives, so that a steady stream of
   new objects cannot keep the request waiting. */
struct blocklist_goal {
    uint64_t cursor, passes;
};
struct blocklist_goal blocklist_goal(const struct engine *engine, const struct blocklist *list);
/* True if the blocklist is up to date, so that blocklist_refresh has nothing to do. */
bool blocklist_current(struct engine *engine, struct blocklist *list);
/* Updates the blocklist for a few milliseconds. OK: the list is as up to date as `goal` demands. ERR_BUSY: call again, not before
   blocklist_frozen_ms. ERR_IO, ERR_CORRUPT, ERR_MEMORY. */
enum err blocklist_refresh(struct engine *engine, struct blocklist *list, struct blocklist_goal goal);
/* The monotonic time until which the list must not change, because its changes are being sent; 0: it may. */
uint64_t blocklist_frozen_ms(const struct blocklist *list);
/* A number that stays the same for as long as the reports of these kinds (bit n: enum observable_kind n) and their verdicts do. */
uint64_t blocklist_stamp(const struct blocklist *list, unsigned kinds);

/* For node/store/handover.h: the lists that need no pass and have no value left to decide, without their histories of changes. */
struct handover;
void blocklists_hand_over(struct engine *engine, struct handover *handover);
void blocklists_take_over(struct engine *engine, struct handover *handover);

void blocklists_work(struct engine *engine);
void blocklists_stored(struct engine *engine, uint64_t ticket);
void blocklists_free(struct engine *engine);

#endif
