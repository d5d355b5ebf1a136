/* say: sends control messages (statements) directly over the link to their recipient nodes, not through a log. This is used for
   receipts, which in a log would tell every relay who received what (PROTOCOL.md 6.9). Each statement is queued under
   "secret/say/NODE/NUMBER" until that node has stored it. */
#ifndef NODE_SAY_H
#define NODE_SAY_H

#include "node/engine/ownlog/say_session.h"
#include "node/store/store.h"
#include "node/engine/runtime/state.h"

struct action;
struct engine;
struct statement;

/* The queue of control messages to be sent directly to one node. */
struct say_queue {
    uint8_t node_id[NODE_ID_BYTES];
    uint64_t first, next; /* the queued messages are numbered from `first` to before `next`, with gaps */
    uint64_t at;          /* number of the next message to send: at most 64 after `first` */
    uint64_t due_ms;      /* monotonic time of the next attempt to send or connect */
    uint64_t open;        /* bit i is set if message `first` + i was sent but is not acknowledged yet */
    uint64_t answer_ms;   /* monotonic time at which unacknowledged messages are sent again */
    unsigned tries;       /* connection attempts since the last link */
    uint64_t head;        /* newest entry number of the node's log, plus 1, when we first found it unlinked */
    uint64_t alive_ms;    /* monotonic: when the node's log was seen to grow although there is no link; 0: not yet */
};

/* A control message that arrived directly over a link and is being stored. */
struct say_heard {
    uint64_t ticket, number;
    uint8_t node_id[NODE_ID_BYTES];
};

/* A received message that waits for the key process to decrypt its session key. */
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
    uint64_t due_ms; /* monotonic time at which the queues next need attention */
    struct say_heard heard[SAY_HEARD_MAX];
    size_t heard_count;
    uint64_t tickets;
};
MODULE_LATE_STATE(says);

/* Queues a control message for direct delivery to each recipient node. False: one of them does not support that, so the message
   must go into the log; nothing was queued. */
bool say_keep(struct engine *engine, struct store_batch *batch, const struct statement *statement, struct bytes record,
              enum err *err);

enum err say_load(struct engine *engine) MUST_USE;
void say_free(struct engine *engine);
void say_work(struct engine *engine);
void say_stored(struct engine *engine, uint64_t ticket);
void say_linked(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES]); /* call when a link to `node_id` has opened */
/* handles a message received directly over a link (ACTION_HEARD) */
void say_heard(struct engine *engine, const struct action *action);
/* Handles the key process's reply to a request to sign or decrypt a session key. */
void say_answered(struct engine *engine, uint64_t which, const struct frame *frame);
/* handles a peer's acknowledgement of a message (ACTION_SAID) */
void say_confirmed(struct engine *engine, const struct action *action);

#endif
