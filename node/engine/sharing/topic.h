/* topic: a subject that two agencies settle by signed messages: permissions, requests for information, sightings. Each side stores
   a row for each case. The row's state only moves forward, even if a message is duplicated, late or lost. A topic is a table that
   describes its rows, its states and the messages that change them; a new state or message is one more entry. PROTOCOL.md 5.10,
   5.11 */
#ifndef NODE_TOPIC_H
#define NODE_TOPIC_H

#include "gossip/codec/schema.h"
#include "node/engine/ownlog/statement.h"
#include "node/engine/runtime/topic_head.h"

#include <stddef.h>

#define TOPIC_EXPIRED_MS (30ull * 24 * 3600 * 1000) /* this long after the deadline, nobody waits for an answer any more */

struct client;
struct ledger_basis;
struct marks;

enum topic_side { TOPIC_ASKER = 1, TOPIC_ASKED = 2 };

#define TOPIC_NEW          (1u << 31)
#define TOPIC_AFTER(state) (1u << (state))

struct topic_state {
    const char *name;     /* the name shown to clients */
    unsigned after;       /* the states that it may follow; TOPIC_NEW: it may be the first */
    enum topic_side says; /* the side that may set this state */
    bool over;            /* a final state: nobody waits any more */
};

/* A message that is being applied to a row. */
struct topic_heard {
    const struct engine *engine;
    const struct topic_message *kind;
    const void *message; /* the struct of its schema */
    const void *before;  /* the row before the message */
    const uint8_t *agency_id, *node_id;
    const struct item *item; /* the item that carried the message; null: this agency is sending it now */
    uint64_t at_ms;
    bool own;          /* the message is this agency's: read from a log, or about to be written to one */
    const uint8_t *to; /* the agency that is asked or answered; null: the message does not say */
    bool first;        /* the message created the row */
};

struct topic_message {
    const char *type;
    const struct schema *(*schema)(void);
    /* A message is applied twice: to an empty row, to find the case, then to the case's stored row. Other fields keep their
       values. */
    unsigned state;       /* the state that the message sets; 0: `take` sets it, or there is none */
    enum topic_side says; /* for a message that does not change the state: the side that may send it */
    size_t into;          /* offset in the row of the struct that receives the message's fields; 0: none */
    size_t to;            /* offset in the message of the recipient agency; 0: none */
    /* Applies the rest of the message afterwards; may be null. False: the message does not concern this agency, or is out of
       date. */
    bool (*take)(struct topic_heard *heard, void *row);
};

/* A member of a row that identifies its case. */
struct topic_key {
    size_t at, size;
    bool text; /* the member is a struct bytes */
};
#define TOPIC_KEY(T, m)                                                                                                            \
    { offsetof(struct T, m), sizeof((struct T *)0)->m, _Generic(((struct T *)0)->m, struct bytes : true, default : false) }

struct topic {
    const char *prefix;                                      /* of its rows in the store */
    struct records *(*records)(const struct engine *engine); /* the state that holds them */
    size_t each_max, max;                                    /* as in struct records; 0: the usual bounds */
    const struct schema *(*row)(void);
    const struct topic_key *keys; /* ends with a key of size 0; lookups use the first key, or the first few */
    /* Ends with a state without a name; rows begin with a struct topic_head. Null: rows have no head, and `newer` decides. */
    const struct topic_state *states;
    bool (*newer)(const void *held, const void *row);
    /* True: the row must not be evicted. Null: a row may be evicted unless someone waits for it. */
    bool (*stays)(const void *row);
    uint64_t (*deadline_ms)(const void *row); /* null: the topic has no deadlines */
    const struct topic_message *messages;     /* ends with a null type */
    /* Called after a message has created or changed the row at `index`. */
    void (*kept)(struct engine *engine, struct store_batch *batch, size_t index, const struct topic_heard *heard);
    /* Called when the other side sent a message that may not change the row: it may not have received this agency's message yet. */
    void (*late)(struct engine *engine, struct store_batch *batch, size_t index, unsigned state);
    /* Clears a row's node-local fields, for the exchange with this agency's other nodes; may be null. False: the row is not
       sent. */
    bool (*plain)(void *row);
    /* Called when another node's row would replace `held` (null: no row). False rejects the row. If null, the row is accepted after
       `plain`. */
    bool (*copied)(struct engine *engine, struct store_batch *batch, const void *held, void *row);
    /* The request and verb with which clients ask for the list of rows. */
    struct {
        enum frame_type type;
        uint64_t verb;
    } asked;
    const char *list;                                                           /* key of the rows in that list */
    void (*put)(const struct engine *engine, struct buf *out, const void *row); /* writes one row of that list */
};

extern const struct topic topic_permissions, topic_inquiries, topic_sightings, topic_alerts, topic_pins, topic_access;

enum err topic_load(struct engine *engine) MUST_USE; /* loads all topics */
struct records *topic_records(const struct engine *engine, const struct topic *topic);
/* The row at `index`; its views are valid until it changes. False: it cannot be read. */
bool topic_at(const struct engine *engine, const struct topic *topic, size_t index, void *row);
uint64_t topic_mark(struct bytes key); /* `mark` of the records that have this first key */
/* The next row, from `at` on, whose first `keys` keys equal those of `like` (null: any row); SIZE_MAX: there is none. */
size_t topic_next(const struct engine *engine, const struct topic *topic, size_t at, const void *like, size_t keys, void *held);
/* The row of the same case; SIZE_MAX: there is none. */
size_t topic_find(const struct engine *engine, const struct topic *topic, const void *row, void *held);
/* Replaces the row at `index`, or (SIZE_MAX) adds a row charged to `cause`; finished rows are evicted for room. As records_add. */
enum err topic_keep(struct engine *engine, struct store_batch *batch, const struct topic *topic, size_t index,
                    const uint8_t cause[static AGENCY_ID_BYTES], const void *row) MUST_USE;
/* May the row move to this state? */
bool topic_follows(const struct topic *topic, const struct topic_head *held, unsigned state);
/* Does anyone wait for another message? Not if the case is over or long past its deadline. */
bool topic_open(const struct topic *topic, const void *row, uint64_t now_ms);
bool topic_overdue(const struct topic *topic, const void *row, uint64_t now_ms); /* open, and past its deadline */

statement_handler topic_hear; /* handles a message of any topic */
/* A message of this agency to another one. */
struct topic_said {
    const char *type;    /* "comity-request" */
    const void *message; /* a struct of the type's schema */
    const uint8_t *to;   /* agency id */
    enum tlp tlp;
    const uint8_t *uuid; /* of the message's item; null: a random one */
    bool over_link;      /* as in struct statement */
    /* Set if the message contains free text or refers to an object: the policy then checks it under these marks. Null: no check. */
    struct marks *marks;
    /* The retention limit to use if a clause requires one and the marks have none; 0: the message is refused in that case. */
    uint64_t kept_until_ms;
    bool known_there;   /* it refers only to the other side's own content, so it is no disclosure */
    struct buf encoded; /* the marks as sent; the caller frees them, even after an error */
};
/* Sends the message. ERR_MEMORY: `batch` is null. ERR_DENIED: the policy refuses; it never refuses a message to this agency. */
enum err topic_say(struct engine *engine, struct store_batch *batch, struct topic_said *said) MUST_USE;
/* As topic_say, to the other side of the case at `index`; also applies the message to the row. */
enum err topic_answer(struct engine *engine, struct store_batch *batch, const struct topic *topic, size_t index,
                      struct topic_said *said) MUST_USE;
/* topic_gate.c: checks the message against the policy and encodes its marks; `cause` receives the disclosure basis. */
enum err topic_gate(struct engine *engine, struct topic_said *said, struct ledger_basis *cause) MUST_USE;
/* Returns ERR_DENIED, and tells the client which rule refused the last message. */
enum err topic_gate_refuse(const struct engine *engine, struct client *client) MUST_USE;
/* Commits the batch and waits for the disk; if `err` is set, discards the batch instead. Returns `err`. */
enum err topic_commit(struct engine *engine, struct store_batch *batch, enum err err) MUST_USE;
/* As topic_commit, and reports an error to the client: the rule that refused the message, or "WHAT: out of memory". */
enum err topic_done(struct engine *engine, struct client *client, struct store_batch *batch, enum err err,
                    const char *what) MUST_USE;

/* Room for any row or message. */
union topic_any {
    uint8_t bytes[1024]; /* first member, so that the whole union is zeroed */
    struct topic_head head;
    max_align_t aligned;
};

/* topic_copy.c: exports rows for this agency's other nodes, and merges their rows. `essence`: the part of a row that is the same at
   all nodes. */
typedef void topic_copy_visit(void *context, struct bytes value, struct bytes essence);
void topic_copies(const struct engine *engine, const struct topic *topic, topic_copy_visit *visit, void *context);
enum err topic_copy_take(struct engine *engine, struct store_batch *batch, const struct topic *topic, struct bytes value) MUST_USE;

#endif
