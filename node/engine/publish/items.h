/* items: decides whether an item may be published. The checks, in order: its form, the policy, earlier publications and recalls,
   and stored objects with a stricter label. An accepted item goes into a block of this node's log (ownlog/publisher.h). */
#ifndef NODE_ITEMS_H
#define NODE_ITEMS_H

#include "node/engine/ownlog/publisher.h"

struct item_verdict {
    enum err err; /* OK: accepted; ERR_EXISTS: already published; ERR_BUSY: not decided yet; any other: refused */
    const char *rule, *reason;
    bool repeats; /* the item is an indicator that all recipients have, and its source thus says that it still lists it */
};
/* Was the item refused only as long as a key is missing that the policy file requires? */
bool items_key_missing(const struct item_verdict *verdict);
/* Checks an encoded item and, if it is allowed, adds it to the publication. `flags`: CONTROL_ITEM_ bits. */
enum err items_publish(struct engine *engine, struct publication *publication, struct bytes encoded, unsigned flags,
                       struct item_verdict *verdict) MUST_USE;
/* Publishes a stored item to recipients that lack it. The policy is checked again; a recalled item is not sent. Results are as for
   items_publish. */
enum err items_copy(struct engine *engine, struct publication *publication, struct bytes encoded,
                    struct item_verdict *verdict) MUST_USE;
/* Checks an item's form, the policy, and whether it is already published, as items_publish does, but adds it to no block. */
void items_judge(struct engine *engine, struct publication *publication, struct bytes encoded, unsigned flags,
                 struct item_verdict *verdict);
/* Dry run: gives the verdict that an item would get if it were not already published. Sets rule and reason for an accepted item
   too. */
void items_lint(struct engine *engine, struct publication *publication, struct bytes encoded, unsigned flags,
                struct item_verdict *verdict);

/* items_decide.c: the policy's verdict on an item for all recipients of the publication; valid until the next call. */
const struct verdict *items_decide(struct engine *engine, struct publication *publication, const struct item *item);

/* items_look.c: checks the item's origin, and whether it reveals anything with a stricter label. May change the verdict on an item
   that the policy allows. */
void items_look(struct engine *engine, struct publication *publication, const struct item *item, unsigned flags,
                struct item_verdict *verdict);
/* If the item was accepted because the user stated an independent source for its values, adds that statement to `cause`, for the
   ledger row of its block. */
void items_answer(const struct publication *publication, const struct item_verdict *verdict, struct ledger_basis *cause);
/* Writes the user's statement of an independent source to a ledger row of its own at once, because an item in the outbox gets its
   block, and that block's row, much later. */
void items_source(struct engine *engine, struct client *client);

#endif
