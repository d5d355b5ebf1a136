/* say: sends statements directly over the link to their recipient nodes, not through a log. This is used for receipts, which in a
   log would tell every relay who received what (PROTOCOL.md 6.9). Each statement is queued under "secret/say/NODE/NUMBER" until
   that node has stored it. */
#ifndef NODE_SAY_H
#define NODE_SAY_H

#include "node/engine/ownlog/say_session.h"
#include "node/store/store.h"
#include "node/engine/runtime/state.h"

struct action;
struct engine;
struct statement;

/* The queue of statements for one node. */
struct say_queue {
    uint8_t node_id[NODE_ID_BYTES];
    uint64_t first, next; /* numbers of the statements, with gaps */
    uint64_t at;          /* the next one to be sent: at most 64 after `first` */
    uint64_t due_ms;      /* monotonic time of the next attempt */
    uint64_t open;        /* one bit per statement from `first` on: sent, but not confirmed */
    uint64_t answer_ms;   /* monotonic time at which unconfirmed statements are sent again */
    unsigned tries;       /* dials since the last link */
    uint64_t head;        /* head of the node's log when it was first found without a link */
    uint64_t alive_ms;    /* monotonic: when the node's log was seen to grow although there is no link; 0: not yet */
};

/* A statement that arrived over a link and is being stored. */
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
    struct say_session *sessions; /* SAY_SESSIONS_MAX entries, in guarded memory */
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

/* Queues the statement for each recipient node. False: one of them only reads logs, so the statement must go into the log; nothing
   was queued. */
bool say_keep(struct engine *engine, struct store_batch *batch, const struct statement *statement, struct bytes record,
              enum err *err);

enum err say_load(struct engine *engine) MUST_USE;
void say_free(struct engine *engine);
void say_work(struct engine *engine);
void say_stored(struct engine *engine, uint64_t ticket);
void say_linked(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES]); /* a link to this node has opened */
void say_heard(struct engine *engine, const struct action *action);                  /* ACTION_HEARD */
void say_answered(struct engine *engine, uint64_t which, const struct frame *frame); /* the key process replied about a session */
void say_confirmed(struct engine *engine, const struct action *action);              /* ACTION_SAID */

#endif
