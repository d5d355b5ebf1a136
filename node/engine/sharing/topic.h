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
    const char *name; /* the name shown to clients */
    /* bit set (TOPIC_AFTER) of the states that this one may follow; TOPIC_NEW: it may be a row's first state */
    unsigned after;
    enum topic_side says; /* the side that may set this state */
    bool over;            /* a final state: nobody waits any more */
};

/* A message that is being applied to a row. */
struct topic_heard {
    const struct engine *engine;
    const struct topic_message *kind;
    const void *message; /* the decoded message: a struct of the type that `kind->schema` describes */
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
    /* A message is applied twice: to an empty row, to get the keys, then to the stored row with those keys. Fields that it does not
       set keep their values. */
    unsigned state;       /* the state that the message sets; 0: `take` sets it, or there is none */
    enum topic_side says; /* for a message that does not change the state: the side that may send it */
    size_t into;          /* offset in the row of the struct that receives the message's fields; 0: none */
    size_t to;            /* offset in the message of the recipient agency; 0: none */
    /* Called after the message's fields were copied into `row`, to make any other changes; may be null. False: the message does not
       concern this agency, or is out of date. */
    bool (*take)(struct topic_heard *heard, void *row);
};

/* The offset and size of a row's member that is part of the row's key. */
struct topic_key {
    size_t at, size;
    bool text; /* the member is a struct bytes */
};
#define TOPIC_KEY(T, m)                                                                                                            \
    { offsetof(struct T, m), sizeof((struct T *)0)->m, _Generic(((struct T *)0)->m, struct bytes : true, default : false) }

struct topic {
    const char *prefix;                                      /* prefix of the store keys of the topic's rows */
    struct records *(*records)(const struct engine *engine); /* returns the topic's rows in memory */
    size_t each_max, max;                                    /* limits on rows per agency and in total; 0: the defaults */
    const struct schema *(*row)(void);
    /* the members that identify a row, ending with one of size 0; lookups may use only the first few */
    const struct topic_key *keys;
    /* The topic's states, ending with one without a name; each row then begins with a struct topic_head. Null: rows have no state,
       and `newer` decides which of two rows wins. */
    const struct topic_state *states;
    bool (*newer)(const void *held, const void *row);
    /* True: the row must not be evicted. Null: a row may be evicted unless someone waits for it. */
    bool (*stays)(const void *row);
    /* returns when the answer to a row's request is due; null: the topic has no deadlines */
    uint64_t (*deadline_ms)(const void *row);
    const struct topic_message *messages; /* the topic's message types, ending with an entry whose `type` is null */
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
    /* key under which the answer to a client's list request holds the rows */
    const char *list;
    /* writes one row into the answer to a client's list request */
    void (*put)(const struct engine *engine, struct buf *out, const void *row);
};

extern const struct topic topic_permissions, topic_inquiries, topic_sightings, topic_alerts, topic_pins, topic_access;

enum err topic_load(struct engine *engine) MUST_USE; /* loads all topics */
struct records *topic_records(const struct engine *engine, const struct topic *topic);
/* The row at `index`; its views are valid until it changes. False: it cannot be read. */
bool topic_at(const struct engine *engine, const struct topic *topic, size_t index, void *row);
uint64_t topic_mark(struct bytes key); /* short hash of a row's first key, stored as the record's `mark` to speed up lookups */
/* The next row, from `at` on, whose first `keys` keys equal those of `like` (null: any row); SIZE_MAX: there is none. */
size_t topic_next(const struct engine *engine, const struct topic *topic, size_t at, const void *like, size_t keys, void *held);
/* Finds the stored row with the same keys as `row` and reads it into `held`. Returns its index, or SIZE_MAX. */
size_t topic_find(const struct engine *engine, const struct topic *topic, const void *row, void *held);
/* Replaces the row at `index`, or (SIZE_MAX) adds a row charged to `cause`; finished rows are evicted to make room. Errors as
   records_add. */
enum err topic_keep(struct engine *engine, struct store_batch *batch, const struct topic *topic, size_t index,
                    const uint8_t cause[static AGENCY_ID_BYTES], const void *row) MUST_USE;
/* May the row move to this state? */
bool topic_follows(const struct topic *topic, const struct topic_head *held, unsigned state);
/* Is the row's exchange still waiting for a message? False if its state is final or its deadline is long past. */
bool topic_open(const struct topic *topic, const void *row, uint64_t now_ms);
/* true if the row still waits for a message and its deadline has passed */
bool topic_overdue(const struct topic *topic, const void *row, uint64_t now_ms);

statement_handler topic_hear; /* handles a message of any topic */
/* A message of this agency to another one. */
struct topic_said {
    const char *type;    /* the message's type, such as "comity-request" */
    const void *message; /* the message's fields: a struct that the schema of `type` describes */
    const uint8_t *to;   /* id of the recipient agency */
    enum tlp tlp;
    const uint8_t *uuid; /* UUID for the item that carries the message; null: a random one */
    bool over_link;      /* send it directly, not through the log, if the recipient supports that */
    /* Set if the message contains free text or refers to an object: the policy then checks it under these marks. Null: no check. */
    struct marks *marks;
    /* The retention limit to use if a clause requires one and the marks have none; 0: the message is refused in that case. */
    uint64_t kept_until_ms;
    bool known_there;   /* the message refers only to the recipient's own content, so it does not count as a disclosure */
    struct buf encoded; /* the marks as sent; the caller frees them, even after an error */
};
/* Sends the message. ERR_MEMORY: `batch` is null. ERR_DENIED: the policy refuses; it never refuses a message to this agency. */
enum err topic_say(struct engine *engine, struct store_batch *batch, struct topic_said *said) MUST_USE;
/* Sends the message, like topic_say, to the other agency of the row at `index`, and applies it to that row. */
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
