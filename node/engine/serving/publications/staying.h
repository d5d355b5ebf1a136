/* staying: what becomes of one object when a publication of it is recalled. An agency keeps it if a standing publication reaches it
   at least as nearly as the recalled ones do (enum publication_reach), or if none of them explains why it has the object. A RECALL
   entry takes an item from all readers of its block, so all versions end, and those that stay are published anew. No agency gets a
   version that it was not meant to have before. */
#ifndef NODE_STAYING_H
#define NODE_STAYING_H

#include "node/engine/holdings/objects/register.h"

enum fate {
    FATE_GONE,      /* no version of it is shown any more */
    FATE_ENDS,      /* nobody keeps it */
    FATE_UNCHANGED, /* another publication gave the same version to the same readers */
    FATE_NARROWS
};

/* One version, and the agencies that keep it. */
struct stay {
    size_t rank; /* 0: the current version */
    uint64_t cursor;
    struct buf agencies; /* whole ids, without this agency's */
    bool everybody, grouped;
    bool group_lost; /* it is marked for a group that no standing publication gives it to, so it is no history for new members */
    uint8_t group_id[HASH_BYTES];
    struct buf withheld;
};

/* Zero-initialise. */
struct staying {
    enum fate fate;
    uint64_t cursor, modified_ms; /* of the newest version */
    uint64_t written_ms;          /* the latest among the copies that are shown here */
    bool unseen;                  /* some version is hidden from the principal */
    bool surplus;                 /* an agency has it that is not to keep it */
    bool claimed;                 /* a standing publication has it too, perhaps still in the outbox */
    struct stay *list;
    size_t count, capacity;
};
void staying_free(struct staying *staying);

/* The publication that is recalled; `id` 0: it is not in the register. With `erasure` nothing stays. */
struct recalled_publication {
    uint64_t id;
    const struct publication_head *head;
    bool erasure;
};
/* Call register_open first. `principal` may be null. Views end, so `id` must be in the caller's memory. */
enum err staying_find(struct staying *out, struct engine *engine, struct recalled_publication recalled, struct bytes id,
                      const struct principal *principal);

/* Does a standing publication have the object? */
bool staying_claimed(struct engine *engine, struct bytes id);
/* Must an item that waits in the outbox for these agencies go all the same, because of a standing publication? */
bool staying_awaited(struct engine *engine, struct bytes id, struct bytes agencies);

#endif
