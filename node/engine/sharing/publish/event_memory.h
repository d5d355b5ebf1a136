/* event_memory: which attributes each MISP event had when this agency published it last, so that what is gone from it can be
   recalled (events.h), at whichever node the event comes next.

   An event stands in the agency's memory (memory/memory.h) as a *head*, which has its timestamp and source, and as *parts*, each
   with some of its attributes. The event has the attributes of all its parts. Only the node that made a part adds to it, and any
   node takes from it. So what two nodes write at the same time is united, under the later timestamp, and an event of any size costs
   the siblings only what has changed in it. gossip/AGENCY.md 6.12 */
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
    /* Those of them whose objects may still be on their way from a sibling, sorted. Only reading sets it. */
    struct bytes under_way;
};

/* *out points into `room`. If the event is not `found`, it has only its UUID. */
enum err event_memory_get(struct engine *engine, const uint8_t uuid[static UUID_BYTES], struct event_state *out, struct buf *room,
                          bool *found);
typedef void event_memory_visit(void *context, const struct event_state *event);
enum err event_memory_each(struct engine *engine, event_memory_visit *visit, void *context);

/* A fact counts as soon as it is put, so changes are first collected in a buffer, which a dry run throws away. */
void event_memory_put(struct buf *changes, const struct event_state *event);
void event_memory_drop(struct buf *changes, const uint8_t uuid[static UUID_BYTES]);
enum err event_memory_write(struct engine *engine, struct store_batch *batch, const struct buf *changes);
/* Unites what an earlier release has remembered at this node with what the agency knows. */
enum err event_memory_merge(struct engine *engine, struct store_batch *batch, const struct event_state *event);

/* Sorts the UUIDs at the end of `uuids`, from byte `from` on, and drops repeated ones. */
void event_uuids_sort(struct buf *uuids, size_t from);
bool event_uuids_have(struct bytes sorted, const uint8_t uuid[static UUID_BYTES]);

#define MISP_EVENTS_FOLDER "misp-events" /* node/engine/operation/migrations/event_import.h */

#endif
