/* say: statements that go over the link to the nodes that they are for, and stand in no log: receipts, which would tell every relay who got what
   (PROTOCOL.md 6.9). Each waits under "secret/say/NODE/NUMBER" until that node has it on its disk. */
#ifndef NODE_SAY_H
#define NODE_SAY_H

#include "node/engine/ownlog/say_session.h"
#include "node/store/store.h"
#include "node/engine/runtime/state.h"

struct action;
struct engine;
struct statement;

/* One node for which something waits. */
struct say_queue {
    uint8_t node_id[NODE_ID_BYTES];
    uint64_t first, next; /* numbers of the statements, with gaps */
    uint64_t at;          /* the next one to be sent: at most 64 behind `first` */
    uint64_t due_ms;      /* monotonic: nothing is tried before */
    uint64_t open;        /* of those from `first` on, a bit each: sent, and not confirmed */
    uint64_t answer_ms;   /* monotonic: then those are sent again */
    unsigned tries;       /* dials since the last link */
    uint64_t head;        /* of its log, when it had no link first */
    uint64_t alive_ms;    /* monotonic: when its log was seen to grow although there is no link; 0: not yet */
};

/* What came over a link and is being stored. */
struct say_heard {
    uint64_t ticket, number;
    uint8_t node_id[NODE_ID_BYTES];
};

/* A message whose session is being opened. */
struct say_waiting {
    uint8_t node_id[NODE_ID_BYTES];
    uint64_t number;
    struct buf sealed;
};

#define SAY_HEARD_MAX   1024
#define SAY_WAITING_MAX 64
struct says {
    struct say_session *sessions; /* SAY_SESSIONS_MAX, guarded */
    uint64_t clock;
    struct say_waiting waiting[SAY_WAITING_MAX];
    size_t waiting_count;
    struct say_queue *queues;
    size_t count, capacity;
    uint64_t due_ms; /* monotonic */
    struct say_heard heard[SAY_HEARD_MAX];
    size_t heard_count;
    uint64_t tickets;
};
MODULE_LATE_STATE(says);

/* Keeps the statement for each node that it is for. False: one of them only reads logs, so that it has to go there; nothing was kept. */
bool say_keep(struct engine *engine, struct store_batch *batch, const struct statement *statement, struct bytes record,
              enum err *err);

enum err say_load(struct engine *engine) MUST_USE;
void say_free(struct engine *engine);
void say_work(struct engine *engine);
void say_stored(struct engine *engine, uint64_t ticket);
void say_linked(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES]); /* a link to this node has opened */
void say_heard(struct engine *engine, const struct action *action);                  /* ACTION_HEARD */
void say_answered(struct engine *engine, uint64_t which, const struct frame *frame); /* the key process, about a session */
void say_confirmed(struct engine *engine, const struct action *action);              /* ACTION_SAID */

#endif
