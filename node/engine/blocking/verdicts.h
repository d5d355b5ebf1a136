/* verdicts: decides, for a value and a reader, between block, detect only, context only and harmless (node/assess/verdict.h).
   Every part of the node that acts on values asks here.

   Only objects that the reader may see count. Each report is weighed in this order: what its text says, its period of validity,
   whether it is overruled, special values and never-block lists, the policy for blocking exports, the quarantine.

   A report is overruled by a benign verdict of its own author that is not older. A partner's report is also overruled by any
   benign verdict of this agency, and by a revocation of this agency from after the start of its validity. A verdict on a network
   covers its addresses. A benign verdict counts only in its period of validity.

   All functions here may read pages. The views given to them must point into the caller's memory. */
#ifndef NODE_VERDICTS_H
#define NODE_VERDICTS_H

#include "node/control/scope.h"
#include "node/engine/blocking/claims.h"
#include "node/engine/policy/facts.h"
#include "node/neverblock/stops.h"

struct principal;

/* For whom verdicts are made. Valid for one turn of the engine's loop. */
struct verdict_reader {
    struct engine *engine;
    unsigned labels;           /* bits of enum tlp */
    const struct scope *scope; /* borrowed; null: all groups */
    bool blocks;               /* the reader also sees whatever the policy lets into blocking exports */
    bool followed;             /* overrules.h knows enough to be asked instead of the index */
    bool in_order;             /* objects are attached by rising cursor, so their claims come from the summaries */
    bool conditional;          /* set when a verdict depended on a group, an agreement or a permission */
    struct policy_facts seen, blocking;
};

/* A reader of these labels and groups at one output channel. */
void verdict_reader_at(struct verdict_reader *out, struct engine *engine, enum policy_exit exit, unsigned labels,
                       const struct scope *scope);
/* A reader with all rights of the principal, which must outlive it. */
void verdict_reader_of(struct verdict_reader *out, struct engine *engine, const struct principal *principal);
/* The reader for a turn of a long reply, which has reached the cursor `position`. `goal` is the reply's own variable, at first 0.
   A blocking export is judged with all rights of the principal, any other reply with the labels and groups that it asked for.
   False: the node is still reading earlier claims, so try again in the next turn. */
struct verdict_turn {
    enum policy_exit exit;
    unsigned labels;
    const struct scope *scope;
    uint64_t position, *goal;
};
bool verdict_reader_turn(struct verdict_reader *out, struct engine *engine, const struct principal *principal,
                         const struct verdict_turn *turn) MUST_USE;

/* Adds to `verdict` the reports of this value, of its other spellings (search_key.h), and of the networks around it. */
void verdict_of_value(struct verdict_reader *reader, struct observable value, struct value_verdict *verdict);
/* Finds the cursor of an indicator by which exactly this value is in the reader's blocking exports; 0: it is not in them. Takes
   from *work about one for each value in the objects that it reads. False: unknown, as the work ran out or the index failed. */
bool verdict_witness(struct verdict_reader *reader, struct observable value, size_t *work, uint64_t *witness) MUST_USE;

/* Weighs one object, which must be its author's newest version. Writes an enum verdict_reason for each of its values. False: the
   reader may not see it. */
bool verdict_weigh(struct verdict_reader *reader, const struct object_view *view, const struct claim *claim,
                   uint8_t reasons[static ITEM_OBSERVABLES_MAX]);

/* Like verdict_weigh for the node's own user, and false also if the object has a later version. */
bool verdict_weigh_here(struct engine *engine, const struct object_view *view, uint8_t reasons[static ITEM_OBSERVABLES_MAX]);

/* Prepares an object that has passed egress_allowed for the output channel `exit`. For a blocking export, view->encoded loses the
   values that are overruled, on a never-block list or in the quarantine, and is valid until the next call; view->verdict.own says
   why if one was overruled. For other channels, sets view->verdict, without `value` if too many other objects
   would have to be read. `stops` counts never-block values, and may be null. */
void verdict_attach(struct verdict_reader *reader, enum policy_exit exit, struct object_view *view, struct stops *stops);
/* Like object_view_at followed by verdict_attach for the reader's own channel. The view is valid until the next call. */
enum err verdict_view_at(struct verdict_reader *reader, struct object_view *out, uint64_t cursor) MUST_USE;

#endif
