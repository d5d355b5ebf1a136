/* owed_terms: why objects wait in the queue (owed.h), and on what terms. */
#ifndef NODE_OWED_TERMS_H
#define NODE_OWED_TERMS_H

#include "crypto/bytes.h"

/* Why an agency may lack an object. The numbers are stored. */
enum owed_reason {
    OWED_UNSENT = 0,          /* it was meant for the agency, and not sealed to all its nodes: they were away, or came later */
    OWED_UNFETCHED = 2,       /* it was sealed to them, but they may never have fetched or opened that block */
    OWED_PUBLISHED_AGAIN = 4, /* a user has published it again for the agency; its later versions were considered then */
    OWED_GROUP_HISTORY = 8,   /* the agency has joined its group */
    OWED_EARLIER = 32         /* it was published for everybody before the agency came, and a user has asked (--again-to) */
};
static inline bool owed_is_history(enum owed_reason reason) { return reason == OWED_GROUP_HISTORY || reason == OWED_EARLIER; }

/* On what terms objects are owed. The policy is asked under these when they are sent. */
struct owed_terms {
    enum owed_reason reason;
    bool named;            /* the publisher named the recipients instead of choosing "all" */
    bool exception;        /* they were published with an exception for personal data */
    struct bytes withheld; /* the members of their group that may not get them (ownlog/exclusion.h) */
};

#endif
