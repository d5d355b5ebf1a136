/* unsent: the messages about a request that wait in the queue of statements, where they may yet be dropped. A request's stored row
   follows such a message only when it is in the log. Users see the row with the waiting messages applied, so one that is dropped,
   for whatever cause, leaves nothing to take back. */
#ifndef NODE_UNSENT_H
#define NODE_UNSENT_H

#include "node/engine/sharing/inquiries/inquiry_row.h"
#include "node/formats/text/arena.h"

/* An index of the queue, in memory only. */
struct unsent {
    uint64_t seen;      /* the records with lower numbers are indexed */
    struct buf notes;   /* struct unsent_note, oldest first */
    struct arena texts; /* of the messages that were applied last */
    /* While an answer waits for its objects: 1 + the number of the outbox's first record. Otherwise 0. */
    uint64_t outbox_at;
};
MODULE_STATE(unsent);

/* Applies the waiting messages to a copy of a stored row, which is valid until the next call and must not be stored. OK: some wait.
   ERR_NOT_FOUND: none does. Any other error: the queue cannot be read. */
enum err unsent_apply(const struct engine *engine, struct inquiry_row *row);

/* Are some of them in the outbox? */
bool unsent_objects_wait(struct engine *engine, struct schema_list objects);
/* An answer follows the objects that it names. ERR_BUSY: some wait, or cannot be read. ERR_NOT_FOUND: one of them has not gone to
   the reader, and will not. An answer with a text may also name objects that are not stored here. */
enum err unsent_objects_left(struct engine *engine, const struct inquiry_news *answer, const uint8_t *reader);

void unsent_work(struct engine *engine);
void unsent_free(struct engine *engine);

#endif
