/* say: sends statements directly over the link to their recipient nodes, not through a log. This is used for receipts, which in a
   log would tell every relay who received what (PROTOCOL.md 6.9). Each statement is queued under "secret/say/NODE/NUMBER" until
   that node has stored it. */
#ifndef NODE_SAY_H
#define NODE_SAY_H

#include "crypto/units.h"
#include "node/engine/base/ownlog/say_session.h"
#include "node/store/store.h"
#include "node/engine/base/runtime/state.h"

struct action;
struct engine;
struct statement;

/* After this time without a link, the statements for a node go through the log: if it is known to run, or can have no link. */
#define SAY_LOG_MS DAY_MS

/* The queue of statements that are to be sent to one node directly over the link. */
struct say_queue {
    uint8_t node_id[NODE_ID_BYTES];
    uint64_t first, next; /* the queued messages are numbered from `first` to before `next`, with gaps */
    uint64_t at;          /* number of the next queued message to send; at most 64 above `first`, the oldest one in the queue */
    uint64_t due_ms;      /* monotonic time of the next attempt to send or connect */
    uint64_t open;        /* bit i is set if message `first` + i was sent but is not acknowledged yet */
    uint64_t answer_ms;   /* monotonic time at which unacknowledged messages are sent again */
    unsigned tries;       /* attempts to connect to the recipient node since it last had a link to this node */
    /* 1 + the number of the newest entry in the recipient node's log, at the time when this node first found that it has no link to
       the recipient. If that log grows further, the recipient is running although it cannot be reached directly */
    uint64_t head;
    /* monotonic time at which the recipient node's log was seen to grow although it has no link, which shows that it is running; 0:
       not yet */
    uint64_t alive_ms;
};

/* A statement that arrived directly over a link, not through a log, and is being written to the store. */
struct say_heard {
    uint64_t ticket, number;
    uint8_t node_id[NODE_ID_BYTES];
};

/* A message that arrived directly over a link, and cannot be read until the key process has decrypted the session key with which it
   is encrypted. */
struct say_waiting {
    uint8_t node_id[NODE_ID_BYTES];
    uint64_t number;
    struct buf sealed;
    uint64_t texts; /* how many ML-KEM ciphertexts had been found when its session key was tried */
    bool failed;    /* the key could not be decrypted with those; a message can overtake the ciphertext that it needs */
};

#define SAY_HEARD_MAX   1024
#define SAY_WAITING_MAX 64
struct says {
    struct say_session *sessions; /* the table of session keys for direct messages: SAY_SESSIONS_MAX entries, in guarded memory */
    uint64_t clock;
    struct say_waiting waiting[SAY_WAITING_MAX];
    size_t waiting_count;
    struct say_queue *queues;
    size_t count, capacity;
    uint64_t due_ms; /* monotonic time at which the queues of direct messages must next be processed */
    struct say_heard heard[SAY_HEARD_MAX];
    size_t heard_count;
    uint64_t tickets;
};
MODULE_LATE_STATE(says);

/* Queues a statement for delivery to each recipient node directly over a link, instead of through this node's log. False: some
   recipient does not support direct delivery, so nothing was queued and the statement must go into the log. */
bool say_keep(struct engine *engine, struct store_batch *batch, const struct statement *statement, struct bytes record,
              enum err *err);

/* The number of messages that wait for this node. */
uint64_t say_queued(const struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES]);

/* Is it a partner's node that only dials out, as this one does, and is there no carrier between them? */
bool say_unlinkable(const struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES]);

enum err say_load(struct engine *engine);
void say_free(struct engine *engine);
void say_work(struct engine *engine);
void say_stored(struct engine *engine, uint64_t ticket);
/* call when a link to the node `node_id` has opened, so that the statements queued for that node are sent */
void say_linked(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES]);
/* handles a message received directly over a link (ACTION_HEARD) */
void say_heard(struct engine *engine, const struct action *action);
/* Handles the key process's reply to a request to sign or decrypt a session key, which encrypts the statements sent directly over a
   link. */
void say_answered(struct engine *engine, uint64_t which, const struct frame *frame);
/* Tries again the session keys that failed before the newest ML-KEM ciphertext was found. */
void say_retry(struct engine *engine);
/* handles a peer's acknowledgement of a message (ACTION_SAID) */
void say_confirmed(struct engine *engine, const struct action *action);

#endif
