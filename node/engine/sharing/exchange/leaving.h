/* leaving: may a share, request or answer go to an agency? It may wait for weeks in the queue of statements, so the policy is asked
   the same question twice: when the message is accepted, and when it leaves.

   unsent.h shows a request with its waiting messages. */
#ifndef NODE_LEAVING_H
#define NODE_LEAVING_H

#include "gossip/policy/policy.h"
#include "node/engine/base/runtime/module.h"

struct leaving_question {
    const struct item *item; /* the statement, or the object in a share */
    bool exception;          /* policy_reader.exception */
    bool reply;              /* policy_object.reply */
    /* The rest is for a share. */
    const uint8_t *author;
    uint64_t arrived_ms; /* of the object, at this node */
    const uint8_t *leaf; /* the version for which the author's permission counts */
    bool for_group;      /* in a hidden group, and for a comment to all readers, the object itself is the permission */
    bool permitted;      /* suppose that the author permits it, and consents to all handling codes */
};

/* Asks today's policy, agreements, rosters and permissions. If they allow it, their grounds are added to `cause`. */
bool leaving_allowed(struct engine *engine, const struct leaving_question *leaving, const uint8_t reader[static AGENCY_ID_BYTES],
                     struct verdict *verdict, struct ledger_basis *cause);
/* May the refusal end by itself? Keys and rosters come without anybody asking. */
bool leaving_may_pass(const struct verdict *refusal);
statement_judge leaving_judge;

#endif
