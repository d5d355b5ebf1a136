/* delivery: a block is sealed to the nodes that its readers have at that moment. A node that was away, is added later or is
   restored from a backup cannot open it, and relays drop it after 75 days. So the author has to send such objects again.

   Say A1 publishes an indicator for agency B while the keys of B's only node have lapsed. A1 seals it to the other readers, and
   queues it for B (owed/owed.h). Weeks later B1 is back. A1 seals a *copy* to it, if no later version speaks against that and
   the policy still allows it. A copy is an ordinary block; readers at A1 see only the original. If A1 is lost first, its sibling
   A2 adopts the queue, from facts that A1 has left in the agency's memory (objects/queued.h).

   If a reader lacks an object, ask in this order:
     1. Was it queued? Everything enters by owed_add, with an enum owed_reason. For a node that is back or restored, missed_owe
        in makeup_objects.c decides. block_serve in restoring/gaps_serve.c adds what a revoked node of ours had sealed to the lost
        node, whose secrets it can no longer send. makeup.h says when they run. owed_block.c queues for agencies that are away.
     2. Does the queue move? owed_hindrance in owed_ask.c says why not.
     3. Does this version go? delivery_decide in decision.c decides.
     4. To which nodes? reader_lacks in owed_send.c compares with what each was sent. Then the policy is asked, as for a
        publication.

   forked.h sends objects again after a fork of the own log, and passing/group_pass.c other members' objects in a hidden group. */
#ifndef NODE_DELIVERY_H
#define NODE_DELIVERY_H

#include "node/engine/base/owed/owed.h"
#include "node/engine/base/ownlog/publisher.h"

struct metrics;

/* Progress of sending one agency the stored objects that it still lacks (owed_send.c). */
struct delivery {
    bool active;
    uint8_t agency_id[AGENCY_ID_BYTES];
    /* objects still to be sent to the agency are listed in numbered rows of the store; the rows numbered below this get no further
       additions, so their objects can be sent */
    uint64_t limit;
    /* the objects of one stored row are being sent to the agency; `reason`, `number`, `row` and `runs` describe that row */
    bool open;
    enum owed_reason reason;
    uint64_t number;
    struct buf row; /* the stored row (struct owed_row) that lists the objects being sent, as read from the store */
    struct span *runs;
    size_t run_count, run;
    uint64_t at; /* store position of the next object to send; it lies in the range runs[run] */
    /* number of the last entry in this node's log before it began the current batch of copies for an agency that lacks the objects;
       the batch's own entries come after it */
    uint64_t last;
    uint64_t taken;  /* number of objects that the current batch has sealed again for the agency that lacks them */
    bool flushing;   /* the current batch of objects that were sealed again for the agency is being written to disk */
    struct buf page; /* the store page from which the objects to send are being read */
    /* for each of the agency's nodes (`all`): true if the node lacks the objects that are being sent again, and so gets them */
    bool *lacks;
    bool doubted;       /* those who were sent the current object may lack it, as with OWED_UNFETCHED */
    struct buf holding; /* ids of the nodes that any of this agency's nodes has sent the current object */
    /* totals of sending an agency the objects that it lacks: stored rows (lists of such objects) that were completed, objects sent,
       and objects refused */
    uint64_t rows, sent, refused;
    /* labels (bits of enum tlp) of the objects that cannot be sent until the agency has an ML-KEM key */
    unsigned await_kem;
    char refused_why[POLICY_REASON_BYTES];
    struct spans barred; /* the cursors of the current batch that the policy has refused */
    struct audience all; /* the agency's nodes that we can encrypt for; only those that lack the objects get them */
    uint64_t returns;    /* how many nodes had come back (makeup.h) when those were chosen */
    struct publication publication;
};
MODULE_STATE(delivery);

/* Called when a block of this node is stored at the positions `from` to `until`. Records which agencies must get its objects
   later. */
void owed_block(struct engine *engine, struct store_batch *batch, const struct draft *draft, uint64_t from, uint64_t until);

/* --- owed_ask.c: client requests, status and metrics --- */
/* Writes "waiting_for" of the status document: the agencies that cannot be encrypted for now, and those for which objects are
   waiting. */
void owed_status(const struct engine *engine, struct buf *out);
/* Returns why the objects of this agency's list cannot be sent now; null: they are being sent. */
const char *owed_hindrance(struct engine *engine, const struct owed_list *list);
void owed_figures(const struct engine *engine, struct metrics *out);

/* --- owed_send.c: sending agencies the objects that they lack --- */
void owed_pump(struct engine *engine); /* continues sending objects to the agencies that lack them */
/* call when trust changes: checks again whether the agencies that wait for objects can now be encrypted for */
void owed_again(struct engine *engine);
void delivery_free(struct engine *engine);

#endif
