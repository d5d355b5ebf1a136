/* event_memory: which attributes each MISP event had when this node published it last, so that what is gone from it can be recalled
   (events.h). A row of the store has the event's UUID, its timestamp 8, its source 8, and the UUIDs of its attributes. */
#ifndef NODE_EVENT_MEMORY_H
#define NODE_EVENT_MEMORY_H

#include "crypto/bytes.h"
#include "node/formats/text/uuid.h"

struct engine;
struct store_batch;

struct event_state {
    uint8_t uuid[UUID_BYTES];
    uint64_t timestamp;      /* in seconds; 0: it had none */
    uint64_t source;         /* the feed that it came from; 0: it was published by itself */
    struct bytes attributes; /* their UUIDs, sorted */
};

/* *out points into `room`. If the event is not `found`, it has only its UUID. */
enum err event_memory_get(struct engine *engine, const uint8_t uuid[static UUID_BYTES], struct event_state *out, struct buf *room,
                          bool *found) MUST_USE;
enum err event_memory_put(struct engine *engine, struct store_batch *batch, const struct event_state *event) MUST_USE;
void event_memory_drop(struct engine *engine, struct store_batch *batch, const uint8_t uuid[static UUID_BYTES]);
typedef void event_memory_visit(void *context, const struct event_state *event);
enum err event_memory_each(struct engine *engine, event_memory_visit *visit, void *context) MUST_USE;

/* Sorts the UUIDs at the end of `uuids`, from byte `from` on, and drops repeated ones. */
void event_uuids_sort(struct buf *uuids, size_t from);
bool event_uuids_have(struct bytes sorted, const uint8_t uuid[static UUID_BYTES]);

#define MISP_EVENTS_FOLDER "misp-events" /* node/engine/migrations/event_import.h */

#endif
