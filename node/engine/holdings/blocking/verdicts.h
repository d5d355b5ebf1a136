/* verdicts: a firewall blocks what it is given, so one partner's mistake could cut an agency off. Say B reports the address of a
   public resolver, and C a host that it later calls benign. Node A1 stores both reports, and must have neither value blocked.

   This file: decides, for a value and a reader, between block, detect only, context only and harmless (node/assess/verdict.h).
   Every part of the node that acts on values asks here.

   Only reports that the reader may see count. Each report is weighed in this order: what its text says, its period of validity,
   whether it is overruled, special values and never-block lists, the policy for blocking exports and for stale reports, the
   quarantine.

   A report is overruled by a benign verdict of its own author that is not older. A partner's report is also overruled by any
   benign verdict of this agency, and by a revocation of this agency from after the start of its validity. A verdict on a network
   covers its addresses. A benign verdict counts only in its period of validity. This agency's objection to an indicator counts as
   its benign verdict (own_word.h). What this agency says holds for every reader, whatever its label.

   All functions here may read pages. The views given to them must point into the caller's memory.

   node/assess/verdict.h has the words and reasons, claims.h keeps what indicators say, and blocklists.h keeps current what may be
   blocked. tests/world/test_verdicts.c has a row for each reader. */
#ifndef NODE_VERDICTS_H
#define NODE_VERDICTS_H

#include "node/control/scope.h"
#include "node/engine/holdings/blocking/claims.h"
#include "node/engine/holdings/blocking/sight.h"
#include "node/neverblock/stops.h"

struct principal;

/* What the newest reports of a common value made of a verdict. It holds for every older object with that value. */
struct crowd_verdict {
    uint64_t key, oldest; /* a hash of the value; a cursor before all that were read, or 0 */
    size_t reads, reads_left;
    enum verdict_reason before, after;
    bool known;
};
#define CROWD_VERDICTS 16

/* The reader for whom verdicts are made: which objects it may see. Valid for one round of the engine's loop. */
struct verdict_reader {
    struct engine *engine;
    struct sight sight;
    /* the reader may use blocking exports, and so also sees every object that the policy lets into those exports */
    bool blocks;
    /* the table of benign and revoked values (overrules.h) is up to date, so verdicts can use it instead of searching the index */
    bool followed;
    /* the caller asks for verdicts on objects in rising order of cursor, so the objects' claims can be read in sequence from stored
       summaries instead of being parsed from their JSON */
    bool in_order;
    /* set once a verdict for this reader has depended on a group, an agreement or a permission, so that a change of those can
       change it */
    bool conditional;
    struct policy_facts blocking;
    struct crowd_verdict crowds[CROWD_VERDICTS];
};

/* Initialises `out` for making verdicts for a reader who may see these labels and groups through the output channel `exit`. */
void verdict_reader_at(struct verdict_reader *out, struct engine *engine, enum policy_exit exit, unsigned labels,
                       const struct scope *scope);
/* Initialises `out` for making verdicts with all rights of the principal. The principal must outlive `out`. */
void verdict_reader_of(struct verdict_reader *out, struct engine *engine, const struct principal *principal);
/* The arguments of verdict_reader_turn, which prepares the making of verdicts for the next part of a long reply to a client.
   `position`: the cursor that the reply has reached. `goal`: a variable that the caller keeps between calls, at first 0. Verdicts
   in a blocking export use all objects that the principal may see; those in other replies use only the labels and groups that the
   request asked for. verdict_reader_turn returns false while the node is still reading stored indicators (overrules.h); call it
   again in the next round of the loop. */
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

/* Decides which verdict this one object, taken alone, supports for each of its values, and writes one enum verdict_reason per value
   to `reasons`. The object must be its author's newest version. False: the reader may not see the object. */
bool verdict_weigh(struct verdict_reader *reader, const struct object_view *view, const struct claim *claim,
                   uint8_t reasons[static ITEM_OBSERVABLES_MAX]);

/* Like verdict_weigh, writes a reason for each of the object's values, but for a local user who may see all labels and groups. Also
   returns false if the object has a later version. */
bool verdict_weigh_here(struct engine *engine, const struct object_view *view, uint8_t reasons[static ITEM_OBSERVABLES_MAX]);

/* Sets in `reasons` what this one indicator justifies for each of its values, like verdict_weigh, and returns the strongest of
   these reasons, or the pattern's reason if it has no values. VERDICT_UNREPORTED: the object is no indicator that the reader sees,
   and `reasons` is not set. `next_ms`, if given, gets the time at which its validity next begins or ends; 0: never. */
enum verdict_reason verdict_of_report(struct verdict_reader *reader, const struct object_view *view,
                                      uint8_t reasons[static ITEM_OBSERVABLES_MAX], uint64_t *next_ms);

/* Prepares an object that the reader may see for the output channel `exit`. For a blocking export, view->encoded loses the
   values that are overruled, on a never-block list or in the quarantine, and is valid until the next call; view->verdict.own says
   why if one was overruled. For other channels, sets view->verdict, without `value` if too many other objects
   would have to be read. `stops` counts never-block values, and may be null. */
void verdict_attach(struct verdict_reader *reader, enum policy_exit exit, struct object_view *view, struct stops *stops);

#endif
