/* edition: a list says what it has, and not what it has lost. Say A1 publishes a list every hour, and one address is missing at
   noon. B1 would block it for ever, unless A1 finds the difference and ends the object.

   This file: a client's publication as the next edition of a list. Its objects are published like any others, and noted. When
   all are on disk, each object of the list's blocks that was not among them ends (recall/ends/left.h).

   An edition is not taken if it looks like a failed download. The list's row then says why, which is a matter until a later
   edition is taken.

   recall/ends/relatives.h finds a value's ids in other lists, and policy/kept.h has the lists that go to nobody. */
#ifndef NODE_EDITION_H
#define NODE_EDITION_H

#include "node/control/matter.h"
#include "node/control/requests_publish.h"
#include "node/engine/base/memory/list_facts.h"
#include "node/engine/sharing/publish/items.h"
#include "node/engine/holdings/recall/ends/ending.h"

struct edition {
    struct list_id list; /* zeros: the client has begun none */
    bool lint;
    struct client *client;
    struct ask_edition asked;
    struct inflight seen; /* the ids of its objects */
    bool failed;          /* some are missing, for want of memory */
    uint64_t refused;     /* its objects that the node did not take */
    /* While the others are being ended: */
    uint64_t at_ms;
    struct list_block passed; /* the last block that was looked at */
    uint64_t after;           /* that block has more items behind this cursor; 0: none */
    struct inflight gone;     /* the ids that have left */
    uint64_t shared;          /* those of them that another publication has too */
    struct ending_wait wait;
    enum err err; /* some could not be read */
};
CLIENT_STATE(edition);

/* Call with the verdict on each item that the client has sent. */
void edition_note(struct client *client, struct bytes encoded, const struct item_verdict *verdict);
/* Call when the client begins another publication, or leaves. An edition that was not ended has only added objects. */
void edition_left(struct engine *engine, struct client *client);

/* The lists of which a client is publishing an edition. */
struct editions_open {
    struct buf lists; /* struct list_id */
};
MODULE_STATE(editions_open);
void editions_free(struct engine *engine);

/* edition_matters.c */
void edition_matters(struct engine *engine, const struct matter_visitor *visitor);

#endif
