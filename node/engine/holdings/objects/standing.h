/* standing: versions, recalls and copies reach each node in another order, and all nodes must still show the same. Say A
   publishes versions 1 and 2 and recalls the object. B1 gets them in that order; C1 gets the recall first, and a copy of version
   1 last. Neither may show anything. The rest of this folder gathers the facts for this file (stored.h, ends.h), and gives
   readers the result (object.h, walk.h).

   This file: which version of an object counts, decided from a set of facts alone. An object is its author's agency and its id.
   The facts are its versions and its ends. Recall, erasure, expiry, narrowing and the closing of a group only add facts; their
   order does not matter. Pure. */
#ifndef NODE_STANDING_H
#define NODE_STANDING_H

#include "crypto/agency.h"
#include "crypto/units.h"
#include "gossip/records/label.h"

/* One version of an object, as one node published it. */
struct version {
    uint64_t modified_ms;
    uint64_t written_ms;            /* the date of its first block (ranks.h), by its signer's clock; END_ALL: none yet */
    uint8_t node_id[NODE_ID_BYTES]; /* that node */
    uint64_t seq;                   /* its block in that node's log */
    uint32_t index;                 /* its place in the block */
    enum tlp tlp;
    bool passed_on; /* another agency passed it on */
};

/* The numbers are stored, and sent to siblings. */
enum end_kind {
    END_RECALLED = 1, /* the agency took these versions back */
    END_ERASED = 2,
    END_EXPIRED = 3,
    END_DROPPED = 4, /* their source no longer has them; they return with it */
    /* A later version was removed. These stay stored but hidden, until their author recalls them too. */
    END_IMPLIED = 5,
    END_AGAIN = 6, /* no end: the author published on purpose what had ended */
    END_ALONE = 7, /* no end: the author removed the later version alone */
    END_LEFT = 8,  /* they have left their list, and may return. Readers are told without a recall (recall/ends/left.h) */
    /* No end: this node recalled the object while it lacked some versions. Each gets its end when it arrives. Never shared. */
    END_UNSEEN = 9
};

#define END_ALL UINT64_MAX
/* An END_LEFT is forgotten after this time. By then its versions are recalled, and their payloads have expired. recall/ends/left.c
   keeps it where that is in doubt. */
#define END_LEFT_KEPT_MS (80 * DAY_MS)
#define END_UNDATED      0 /* as `at_ms`: ends nothing that is written, and only bars publishing */
#define END_SAID_NOTHING 1 /* as `said`: bars the value of a list, and no content */

struct end {
    enum end_kind kind;
    /* It covers the versions with an earlier `modified`, and those with this one that were written up to `written_ms`. END_AGAIN:
       what is written from `written_ms` on is free of the ends that it lifts. */
    uint64_t modified_ms, written_ms;
    /* A version that is written from this time on is a new fact, which readers show; END_ALL: never. END_AGAIN and END_ALONE lift
       the ends up to this time. */
    uint64_t at_ms;
    /* 0: any later date makes a new version. Otherwise a value of a list stays out whatever its date, and so does the content with
       this keyed hash. */
    uint64_t said;
    enum tlp spared; /* versions with its `modified` and this label stay; TLP_NONE: none does */
};

struct ends {
    const struct end *list;
    size_t count;
    enum err err; /* not OK: they could not be read, and the list is empty */
};

/* Has no END_AGAIN or END_ALONE lifted this end? False for those two themselves. */
bool standing_in_force(struct ends ends, const struct end *end);
/* Is the version shown nowhere any more? Ends that could not be read hide it, and remove nothing. */
bool standing_ended(struct ends ends, const struct version *version);
/* The end for which the version must leave the store, an erasure before any other; null: none. `by_author`: asked at the node that
   wrote the version or is about to. That node must not let stand even what it writes after the end. */
const struct end *standing_removal(struct ends ends, const struct version *version, bool by_author);

/* The kind of end that the version has yet to get, because a recall meant it without having it; 0: none. */
enum end_kind standing_due(struct ends ends, const struct version *version);

/* The index of the version that counts; SIZE_MAX: none. It has the latest `modified` of those that have not ended. Among equals the
   one that was published later counts, then the stricter. One that was passed on must be both later and stricter to beat the
   author's own. */
size_t standing_current(struct ends ends, const struct version *versions, size_t count);

/* Does `end` say all that `other` says, so that `other` need not be kept? */
bool standing_includes(const struct end *end, const struct end *other);

#endif
