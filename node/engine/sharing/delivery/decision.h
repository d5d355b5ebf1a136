/* decision: does a version that is owed to an agency go there? Pure; owed_send.c gathers the facts.

   A reader judges an object by the versions that it has. Say A has published version 1 of an indicator while B was away, and has
   since revoked it by a version 2 that was not meant for B. If version 1 reached B now, B would block the value for ever. So what
   is sent depends on the *later* version: the newest one that the author has. The table in test_decision.c has every rule. */
#ifndef NODE_DECISION_H
#define NODE_DECISION_H

#include "node/engine/base/owed/owed_terms.h"

struct delivery_facts {
    enum owed_reason reason;
    bool ended;      /* the version was recalled, erased or narrowed */
    bool sent;       /* it was sealed to some node of the agency before */
    bool kept_from;  /* a lost node of ours had refused it to this member of its group */
    bool later_sent; /* some later version was sealed to the agency */
    struct {
        bool exists;
        bool restricts;  /* it is revoked, lacks a value, or has a stricter label or marks */
        bool same_date;  /* it is the same version, published again under other terms */
        bool stands_in;  /* with `same_date`: its readers can do without the owed form (objects/later.h) */
        bool queued;     /* it waits for the agency too, here or at a sibling */
        bool in_history; /* it belongs to the history that is being sent, so the node that published it sends it */
    } later;
};

struct delivery_decision {
    enum {
        DELIVERY_PASS,    /* the agency needs nothing of this version */
        DELIVERY_SEND,    /* to the nodes that lack it, if the policy allows that now */
        DELIVERY_WITHHOLD /* the agency gets no version at all, and the operator is told */
    } owed;
    bool later; /* the agency's newest version goes to those of its nodes that lack it */
};

struct delivery_decision delivery_decide(const struct delivery_facts *facts);

#endif
