/* rechecks: a node may be sent a MISP event before it has heard of the event's last state. Say A1 has published the attributes x
   and y, and A2 is cut off when it is sent the event without y. A2 finds nothing missing, and B would keep y.

   So a node with siblings keeps each new state, and compares it again (events.h) whenever it hears more, with the rights of its
   sender. It forgets the state once no sibling can have anything older.

   Meta key "secret/event-sent/NUMBER": a struct recheck. */
#ifndef NODE_RECHECKS_H
#define NODE_RECHECKS_H

#include "gossip/records/list_id.h"
#include "node/engine/base/memory/memory.h"
#include "node/engine/base/runtime/principal.h"
#include "node/formats/text/uuid.h"

struct recheck {
    uint8_t uuid[UUID_BYTES];
    uint64_t timestamp;
    bool draft, certain;
    struct bytes attributes; /* their UUIDs, sorted */
    struct bytes gone;       /* the packed ids that it takes back, and that this node did not have */
    /* rechecks_put sets these: */
    uint64_t sent_ms;
    struct list_id list;
    uint32_t uid;
    struct principal sender; /* what it may see and recall */
};
SCHEMA_FOR(recheck);

/* A pass compares all states. Times are monotonic. */
struct rechecks {
    uint64_t due_ms;   /* of the next pass; 0: at once. UINT64_MAX: there is no state */
    uint64_t began_ms; /* of the last one */
    bool passing;
    uint64_t next; /* the number of the row at which that pass goes on */
};
MODULE_STATE(rechecks);

enum err rechecks_put(struct engine *engine, struct store_batch *batch, const struct client *client, struct recheck *state);
memory_handler rechecks_learned;
void rechecks_work(struct engine *engine);

#endif
