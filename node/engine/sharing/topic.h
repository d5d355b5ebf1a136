/* topic: something that two agencies settle by signed messages: permissions, requests for information, sightings. Each side keeps a row of each case,
   which goes from state to state and never back, whichever message comes twice, late or not at all. A topic is a table: of its rows, of its states, and
   of the messages that change them; a new state or message is a row more. PROTOCOL.md 5.10, 5.11 */
#ifndef NODE_TOPIC_H
#define NODE_TOPIC_H

#include "gossip/schema.h"
#include "node/engine/ownlog/statement.h"
#include "node/engine/runtime/topic_head.h"

#include <stddef.h>

#define TOPIC_EXPIRED_MS (30ull * 24 * 3600 * 1000) /* past its deadline nobody waits for an answer any more */

struct client;
struct ledger_basis;
struct marks;

enum topic_side { TOPIC_ASKER = 1, TOPIC_ASKED = 2 };

#define TOPIC_NEW          (1u << 31)
#define TOPIC_AFTER(state) (1u << (state))

struct topic_state {
    const char *name;     /* for clients */
    unsigned after;       /* the states that it may follow; TOPIC_NEW: it may be the first */
    enum topic_side says; /* whose word it is */
    bool over;            /* nobody waits any more */
};

/* A message on its way into a row. */
struct topic_heard {
    const struct engine *engine;
    const struct topic_message *kind;
    const void *message; /* the struct of its schema */
    const void *before;  /* the row without it */
    const uint8_t *agency_id, *node_id;
    const struct item *item; /* that it came in; null: this agency says it now */
    uint64_t at_ms;
    bool own;          /* of this agency, out of a log, or before it goes there */
    const uint8_t *to; /* the agency that is asked or answered; null: the message does not say */
    bool first;        /* it has made the row */
};

struct topic_message {
    const char *type;
    const struct schema *(*schema)(void);
    /* What the message says goes into a row: into an empty one, to find the case, then into the row that is held of it. What it does not tell stays. */
    unsigned state;       /* that it brings; 0: `take` sets it, or there is none */
    enum topic_side says; /* of a message that leaves the state as it is: whose word it is */
    size_t into;          /* where the row has the struct whose fields it brings; 0: nowhere */
    size_t to;            /* where the message has the agency that it is for; 0: nowhere */
    /* The rest, afterwards; null: there is none. False: it is no business of this agency, or out of date. */
    bool (*take)(struct topic_heard *heard, void *row);
};

/* A member of a row that tells its case from others. */
struct topic_key {
    size_t at, size;
    bool text; /* a struct bytes */
};
#define TOPIC_KEY(T, m)                                                                                                            \
    { offsetof(struct T, m), sizeof((struct T *)0)->m, _Generic(((struct T *)0)->m, struct bytes : true, default : false) }

struct topic {
    const char *prefix;                                      /* of its rows in the store */
    struct records *(*records)(const struct engine *engine); /* the state that holds them */
    size_t each_max, max;                                    /* as in struct records; 0: the usual bounds */
    const struct schema *(*row)(void);
    const struct topic_key *keys; /* to one without a size; rows are looked for by the first of them, or by more */
    /* To one without a name; rows begin with a struct topic_head. Null: they do not, and `newer` decides. */
    const struct topic_state *states;
    bool (*newer)(const void *held, const void *row);
    bool (*stays)(const void *row);           /* it does not go to make room for others; null: it does, unless somebody waits */
    uint64_t (*deadline_ms)(const void *row); /* null: there are none */
    const struct topic_message *messages;     /* ends with a null type */
    /* A message has made the row at `index`, or changed it. */
    void (*kept)(struct engine *engine, struct store_batch *batch, size_t index, const struct topic_heard *heard);
    /* A message that may not change the row came from the other side: perhaps it has not heard yet what this agency said. */
    void (*late)(struct engine *engine, struct store_batch *batch, size_t index, unsigned state);
    /* For copies at other nodes of this agency: takes out of a row what only this node knows. False: it is told to none; null: there is nothing. */
    bool (*plain)(void *row);
    /* Another node has this row in place of `held` (null: of none). False: it does not count here; null: it does, when it is plain. */
    bool (*copied)(struct engine *engine, struct store_batch *batch, const void *held, void *row);
    /* By which request, and with which verb, clients ask for a list of it. */
    struct {
        enum frame_type type;
        uint64_t verb;
    } asked;
    const char *list;                                                           /* in that list: the key of its rows, */
    void (*put)(const struct engine *engine, struct buf *out, const void *row); /* and one of them */
};

extern const struct topic topic_permissions, topic_inquiries, topic_sightings, topic_alerts, topic_pins, topic_access;

enum err topic_load(struct engine *engine) MUST_USE; /* all of them */
struct records *topic_records(const struct engine *engine, const struct topic *topic);
/* The row at `index`; its views end when it is changed. False: it cannot be read. */
bool topic_at(const struct engine *engine, const struct topic *topic, size_t index, void *row);
uint64_t topic_mark(struct bytes key); /* `mark` of the records whose first key this is */
/* The next row, from `at` on, that has the same first so many keys (`like` may be null: any row); SIZE_MAX: there is none. */
size_t topic_next(const struct engine *engine, const struct topic *topic, size_t at, const void *like, size_t keys, void *held);
/* The row of the same case; SIZE_MAX: there is none. */
size_t topic_find(const struct engine *engine, const struct topic *topic, const void *row, void *held);
/* Writes the row over the one at `index`, or (SIZE_MAX) as a new one that `cause` brought; what is over makes room. As records_add. */
enum err topic_keep(struct engine *engine, struct store_batch *batch, const struct topic *topic, size_t index,
                    const uint8_t cause[static AGENCY_ID_BYTES], const void *row) MUST_USE;
/* May it go on to this state? */
bool topic_follows(const struct topic *topic, const struct topic_head *held, unsigned state);
/* Does somebody wait for more? Not when it is over, or long past its deadline. */
bool topic_open(const struct topic *topic, const void *row, uint64_t now_ms);
bool topic_overdue(const struct topic *topic, const void *row, uint64_t now_ms); /* open, and past its deadline */

statement_handler topic_hear; /* takes a message of any topic */
/* A message of this agency to another one. */
struct topic_said {
    const char *type;    /* "comity-request" */
    const void *message; /* a struct of the type's schema */
    const uint8_t *to;   /* agency id */
    enum tlp tlp;
    const uint8_t *uuid; /* of the message's item; null: a random one */
    bool over_link;      /* as of struct statement */
    struct marks *
        marks; /* it has somebody's words, or tells of an object: the policy decides about it under these marks; null: it does not */
    uint64_t kept_until_ms; /* where a clause bounds how long it may be kept, and the marks do not say; 0: then it does not go */
    bool known_there;       /* it tells nothing but of what the other side wrote itself: no disclosure */
    struct buf encoded;     /* the marks as they went out; to be freed in any case */
};
/* Without a batch ERR_MEMORY; ERR_DENIED: the policy does not let it go there. What is said to the own agency always goes. */
enum err topic_say(struct engine *engine, struct store_batch *batch, struct topic_said *said) MUST_USE;
/* The same to the other side of the case at `index`, whose row takes it, too. */
enum err topic_answer(struct engine *engine, struct store_batch *batch, const struct topic *topic, size_t index,
                      struct topic_said *said) MUST_USE;
/* topic_gate.c: decides about it, and encodes its marks; `cause`: what let it go. */
enum err topic_gate(struct engine *engine, struct topic_said *said, struct ledger_basis *cause) MUST_USE;
/* ERR_DENIED, and the client is told which rule refused the last one. */
enum err topic_gate_refuse(const struct engine *engine, struct client *client) MUST_USE;
/* Commits what was said and kept, and waits for the disk; with an error nothing of it happens. Returns that error. */
enum err topic_commit(struct engine *engine, struct store_batch *batch, enum err err) MUST_USE;
/* The same for a client, who is told of the error: the rule that refused it, or "WHAT: out of memory". */
enum err topic_done(struct engine *engine, struct client *client, struct store_batch *batch, enum err err,
                    const char *what) MUST_USE;

/* Room for any row or message. */
union topic_any {
    uint8_t bytes[1024]; /* first: all of it is zeroed */
    struct topic_head head;
    max_align_t aligned;
};

/* topic_copy.c: rows for other nodes of this agency, and theirs merged into what is kept here. `essence`: of the row, what is the same at all nodes. */
typedef void topic_copy_visit(void *context, struct bytes value, struct bytes essence);
void topic_copies(const struct engine *engine, const struct topic *topic, topic_copy_visit *visit, void *context);
enum err topic_copy_take(struct engine *engine, struct store_batch *batch, const struct topic *topic, struct bytes value) MUST_USE;

#endif
