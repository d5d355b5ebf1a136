/* items: a publication is acknowledged for good, so all that speaks against it has to be found before. Say a user at A1
   publishes a file for B and C, which B got yesterday. A1 passes over what it has recalled since, queues the stored objects for
   C alone (owed_keep.c), and seals only the new ones. If its log cannot be written now, they wait in the outbox (outbox.h).

   This file: decides whether an item may be published. The checks, in order: its form, the policy, earlier publications and
   recalls, and stored objects with a stricter label. An accepted item goes into a block of this node's log (ownlog/publisher.h). */
#ifndef NODE_ITEMS_H
#define NODE_ITEMS_H

#include "node/engine/base/ownlog/publisher.h"
#include "node/engine/base/memory/copied.h"

struct item_verdict {
    enum err err; /* OK: accepted; ERR_EXISTS: already published; ERR_BUSY: not decided yet; any other: refused */
    const char *rule, *reason;
    /* the item is an unchanged indicator that all recipients already have; publishing it again says that its source still lists
       it */
    bool repeats;
    bool older;           /* if it is accepted, a later version of the agency still counts */
    const char *replaces; /* if it is accepted, what the user has to hear about the version that it replaces; null: nothing */
    bool ends;            /* it is accepted, but not sent: it only ends its object, whose earlier versions are recalled instead */
    uint64_t ends_ms;     /* if it `ends`: the `modified` of the last version that ends */
    enum tlp needs;       /* it is refused, but what stands against it would not under this label; TLP_NONE: no label helps */
    enum tlp raised;      /* it is kept under this label, which is stricter than its own; TLP_NONE: it is not */
    bool lifts;           /* it is accepted although it was recalled, which takes that bar away */
};
#define ITEMS_RULE_PERSON "personal.unmarked"

#define ITEMS_KNOWN ((struct item_verdict){.err = ERR_EXISTS, .rule = "known", .reason = "published before, to these recipients"})
#define ITEMS_RECALLED                                                                                                             \
    ((struct item_verdict){.err = ERR_EXISTS,                                                                                      \
                           .rule = CONTROL_RULE_RECALLED,                                                                          \
                           .reason = "it was recalled, and stays so until it is changed or published with --again"})
#define ITEMS_REPLACED                                                                                                             \
    ((struct item_verdict){.err = ERR_EXISTS,                                                                                      \
                           .rule = CONTROL_RULE_REPLACED,                                                                          \
                           .reason = "it has a later version, and so goes to no further recipient"})
#define ITEMS_OLDER ((struct item_verdict){.err = OK, .rule = CONTROL_RULE_OLDER, .reason = "a later version still counts"})
/* Is the item's refusal temporary, lasting only until a recipient has a key that the policy file requires? */
bool items_key_missing(const struct item_verdict *verdict);
/* Checks an encoded item and, if it is allowed, adds it to the publication. `flags`: CONTROL_ITEM_ bits. */
enum err items_publish(struct engine *engine, struct publication *publication, struct bytes encoded, unsigned flags,
                       struct item_verdict *verdict);
/* Publishes a stored item to recipients that lack it. The policy is checked again; a recalled item is not sent. Results are as for
   items_publish. `original` is where it stands. */
enum err items_copy(struct engine *engine, struct publication *publication, struct bytes encoded, const struct item_place *original,
                    struct item_verdict *verdict);
/* Publishes anew a version that was ended only to take it from some of its readers (publications/staying.h). It is not compared
   with the stored ones, and ends none. Results are as for items_publish. */
enum err items_keep(struct engine *engine, struct publication *publication, struct bytes encoded, struct item_verdict *verdict);
/* Checks an item's form, the policy, and whether it is already published, as items_publish does, but adds it to no block. */
void items_judge(struct engine *engine, struct publication *publication, struct bytes encoded, unsigned flags,
                 struct item_verdict *verdict);
/* The verdict of items_judge without its effects: nothing ends, and no recall is lifted. items_act makes up for those. */
void items_lint(struct engine *engine, struct publication *publication, struct bytes encoded, unsigned flags,
                struct item_verdict *verdict);
void items_act(struct engine *engine, struct publication *publication, struct bytes encoded, unsigned flags,
               const struct item_verdict *verdict);

/* items_decide.c: returns the policy's verdict on sending an item to all recipients of the publication; the result is valid until
   the next call. */
const struct verdict *items_decide(struct engine *engine, struct publication *publication, const struct item *item);

/* items_look.c: checks whether the item belongs to another agency, and whether it reveals anything stored under a stricter label.
   May therefore refuse an item that the policy allows. */
void items_look(struct engine *engine, struct publication *publication, const struct item *item, unsigned flags,
                struct item_verdict *verdict);
/* An item that contains a value stored here under a stricter label is accepted only if the user declares that the value also came
   from another source. If the item was accepted for that reason, adds the declaration to `cause`, the grounds that the ledger
   records for the item's block. */
void items_answer(const struct publication *publication, const struct item_verdict *verdict, struct ledger_basis *cause);

/* Why the item was neither accepted nor refused: ERR_BUSY, or the error of a read. OK: it was one of the two. */
enum err items_undecided(const struct item_verdict *verdict);

#endif
