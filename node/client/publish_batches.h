/* publish_batches: items out to the engine in batches, several on the way at once; verdicts back, each with the place of its object
   in the input. Only publish_send.h uses it, and no other client sends items (tests/rules/tidy.sh). */
#ifndef NODE_PUBLISH_BATCHES_H
#define NODE_PUBLISH_BATCHES_H

#include "node/client/link.h"
#include "node/control/items_body.h"
#include "node/control/requests_publish.h"
#include "node/formats/text/input.h"

#define PUBLISH_BATCHES         16 /* on the way at once: what may stand in the engine's buffers */
#define PUBLISH_BATCH_BYTES     (128 * 1024)
#define PUBLISH_BATCH_ITEMS_MAX 1024

struct publish_counts {
    uint64_t accepted, known, refused;
    uint64_t cursor; /* after the commit */
};

/* The engine has a word on this item. */
typedef void publish_batches_told(void *context, const struct told_item *told, const struct items_row *row,
                                  const struct intake_place *place);

/* The caller sets the first three fields, and zeroes the others. */
struct publish_batches {
    struct link *link;
    publish_batches_told *told;
    void *context;

    /* The first failure, as link_ask gives it. Nothing is sent after it. */
    enum err lost;
    struct link_end end;
    struct publish_counts counts; /* of what was answered */
    struct intake_place reached;  /* of the last item that was answered */

    struct publish_batch *ring; /* `first` is the oldest on the way, `first + sent` is being filled */
    size_t first, sent;
};
void publish_batches_free(struct publish_batches *batches);

static inline bool publish_batches_failed(const struct publish_batches *batches) {
    return batches->lost != OK || batches->end.err != OK;
}

/* Queues one item; sends when a batch is full; waits when PUBLISH_BATCHES are on the way. ERR_CLOSED: the publication has failed.
   Other errors are those of items_body_put, and concern this item only. */
enum err publish_batches_add(struct publish_batches *batches, unsigned flags, const struct item *item,
                             const struct intake_place *place, struct bytes references, struct bytes answers);
/* Sends what is queued, and waits for all answers. False, here and below: the publication has failed. */
bool publish_batches_drain(struct publish_batches *batches);
/* Makes another request between two batches. Items that are queued and not sent yet come after it. Its reply ends with `count`
   numbers; 0: with anything. */
bool publish_batches_ask(struct publish_batches *batches, const struct link_question *question, uint64_t *counts, size_t count);
/* Sends the rest, and waits for the engine's sync. */
bool publish_batches_commit(struct publish_batches *batches);

#endif
