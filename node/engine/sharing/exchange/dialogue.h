/* dialogue: two agencies that settle something by messages have to end in the same state, although a message may come twice, late
   or never.

   Say B asks A for a permission. Both store a row in the state "asked", and A's answer moves both to "granted". If B's question
   reaches A once more, the row stays where it is, because a state only moves forward. A *dialogue* is a table that describes such
   rows, their states and the messages that change them; a new state or message is one more entry. Permissions, requests for
   information and sightings are dialogues. PROTOCOL.md 5.10, 5.11 */
#ifndef NODE_DIALOGUE_H
#define NODE_DIALOGUE_H

#include "crypto/units.h"
#include "gossip/codec/schema.h"
#include "node/control/secrecy.h"
#include "node/engine/base/ownlog/statement.h"
#include "node/engine/sharing/publish/stricter.h"
#include "node/engine/base/runtime/dialogue_head.h"

#include <stddef.h>

/* a request to another agency expires this long after its deadline: nobody waits for its answer any more */
#define DIALOGUE_EXPIRED_MS (30 * DAY_MS)

struct client;
struct ledger_basis;
struct marks;

enum dialogue_side { DIALOGUE_ASKER = 1, DIALOGUE_ASKED = 2 };

#define DIALOGUE_NEW          (1u << 31)
#define DIALOGUE_AFTER(state) (1u << (state))

struct dialogue_state {
    const char *name; /* the state's name, as shown to clients */
    /* the states from which an exchange between two agencies may move into this state, as DIALOGUE_AFTER bits; with DIALOGUE_NEW,
       an exchange may also begin in this state */
    unsigned after;
    enum dialogue_side says; /* which side of the exchange may move it into this state: the asking or the asked agency */
    bool over;               /* this state ends the exchange: neither agency waits for a further message */
};

/* A message of a two-agency exchange, such as a request or its answer, while it is being applied to the exchange's stored row. */
struct dialogue_heard {
    const struct engine *engine;
    const struct dialogue_message *kind;
    const void *message; /* the decoded message: a struct of the type that `kind->schema` describes */
    const void *before;  /* the exchange's stored row as it was before this message was applied */
    const uint8_t *agency_id, *node_id;
    const struct item *item; /* the item that carried the message; null: this agency is sending it now */
    uint64_t at_ms;
    bool own;          /* the message is this agency's: read from a log, or about to be written to one */
    const uint8_t *to; /* the agency to which the message is addressed; null: the message does not say */
    /* the message began a new exchange between two agencies, such as a new request: no row was stored for that exchange before */
    bool first;
};

struct dialogue_message {
    const char *type;
    const struct schema *(*schema)(void);
    /* A message of an exchange between two agencies, such as a request, is copied into a row twice. The first copy, into an empty
       row, yields the key fields by which the exchange's stored row is found. The second updates that stored row; fields that the
       message does not set keep their values. */
    /* the state into which the message moves the exchange; 0: the callback `take` sets the state, or the state does not change */
    unsigned state;
    /* for a message that does not change the exchange's state: which side may send it, the asking or the asked agency */
    enum dialogue_side says;
    /* offset of a struct within the stored row that tracks an exchange between two agencies; this message's fields are copied into
       that struct. 0: they are not copied */
    size_t into;
    size_t to; /* offset, within the message's struct, of the recipient agency's id; 0: the message has none */
    /* Called after the fields of a message between two agencies were copied into `row`, the stored state of their exchange, to make
       any other changes to that row; may be null. Returns false if the message does not concern this agency, or is out of date. */
    bool (*take)(struct dialogue_heard *heard, void *row);
};

/* The offset and size of a row's member that is part of the row's key. */
struct dialogue_key {
    size_t at, size;
    bool text; /* this member of the row's key is a struct bytes, so the bytes that it points to are compared */
};
#define DIALOGUE_KEY(T, m)                                                                                                         \
    { offsetof(struct T, m), sizeof((struct T *)0)->m, _Generic(((struct T *)0)->m, struct bytes : true, default : false) }

/* The object or request that a row derives from (traces.h). */
struct dialogue_source {
    uint8_t author[AGENCY_ID_BYTES];
    char id[ITEM_ID_BYTES_MAX + 1];
    uint64_t at_ms; /* when the row got its state */
    bool words;     /* it has free text of its own */
};

struct dialogue {
    const struct row_kind *kind;                             /* of the dialogue's rows in the store */
    struct records *(*records)(const struct engine *engine); /* returns the dialogue's rows in memory */
    /* the most stored rows (one for each exchange of this kind, such as a request) per agency, and in total; 0: the default
       limit */
    size_t each_max, max;
    const struct schema *(*row)(void);
    /* the struct members that together identify a stored row, like a database's primary key; the list ends with an entry of size 0.
       A lookup may give only the first few of these members. */
    const struct dialogue_key *keys;
    /* The states that an exchange of this kind can be in; the list ends with an entry without a name. If there are states, each
       stored row begins with a struct dialogue_head. Null: rows have no state, and the callback `newer` decides which of two
       versions of a row is kept. */
    const struct dialogue_state *states;
    bool (*newer)(const void *held, const void *row);
    /* Returns true if the row must not be evicted to make room for new rows. If this callback is null, a row may be evicted unless
       an agency still waits for an answer to it. */
    bool (*stays)(const void *row);
    /* returns when the answer to a row's request is due; null: the dialogue has no deadlines */
    uint64_t (*deadline_ms)(const void *row);
    const struct dialogue_message *messages; /* the dialogue's message types, ending with an entry whose `type` is null */
    /* Called after a message has created or changed the row at `index`. */
    void (*kept)(struct engine *engine, struct store_batch *batch, size_t index, const struct dialogue_heard *heard);
    /* Called when the other agency sent a message that is out of date for the row's state. That agency may not have received this
       agency's last message yet, so this callback can send it again. */
    void (*late)(struct engine *engine, struct store_batch *batch, size_t index, unsigned state);
    /* Called when a side says again what has brought the row to an earlier state; may be null. */
    void (*repeated)(struct engine *engine, struct store_batch *batch, size_t index, const struct dialogue_heard *heard);
    /* Is the row's deadline the end of a period, and no answer due by it? May be null. */
    bool (*running)(const void *row);
    /* Clears a row's node-local fields, for the exchange with this agency's other nodes; may be null. False: the row is not
       sent. */
    bool (*plain)(void *row);
    /* Callback that decides whether a row received from a sibling node replaces this node's row `held` (null: there is none); false
       rejects the received row. If this callback is null, the row is accepted after the callback `plain` has cleared the fields
       that apply only to one node. */
    bool (*copied)(struct engine *engine, struct store_batch *batch, const void *held, void *row);
    /* Names what a row derives from; null: nothing. `words` is then the offset of its free text, a struct bytes. */
    void (*source)(const struct engine *engine, const void *row, struct dialogue_source *out);
    size_t words;
    void (*ended)(struct engine *engine, const void *row); /* called before a row ends with its source; may be null */
    /* The control socket request, by frame type and verb, with which clients ask for the list of this dialogue's rows. */
    struct {
        enum frame_type type;
        uint64_t verb;
    } asked;
    /* name of the member that holds the array of rows in the reply when a client asks to list these rows */
    const char *list;
    /* Applies the messages that wait to be sent to a copy of a stored row, for the list's count of overdue ones; may be null. */
    void (*foreseen)(const struct engine *engine, void *row);
    /* writes one row into the answer to a client's list request */
    void (*put)(struct engine *engine, struct buf *out, const void *row);
    /* who may see a row; null: only a login. May read pages. */
    struct secrecy (*secrecy)(struct engine *engine, const void *row);
};

extern const struct dialogue dialogue_permissions, dialogue_inquiries, dialogue_sightings, dialogue_alerts, dialogue_pins,
    dialogue_access;

/* loads the stored rows of all dialogues (kinds of exchange between agencies, such as permissions, requests and sightings) */
enum err dialogue_load(struct engine *engine);
struct records *dialogue_records(const struct engine *engine, const struct dialogue *dialogue);
/* Decodes the dialogue's row at `index` into `row`. Pointers in `row` are valid until the stored row changes. False: it cannot be
   read. */
bool dialogue_at(const struct engine *engine, const struct dialogue *dialogue, size_t index, void *row);
uint64_t dialogue_mark(struct bytes key); /* short hash of a row's first key, stored as the record's `mark` to speed up lookups */
/* Searches the dialogue's stored rows, from index `at` on, for a row whose first `keys` key fields equal those of `like`; a null
   `like` matches any row. Decodes the row into `held` and returns its index; SIZE_MAX: there is none. */
size_t dialogue_next(const struct engine *engine, const struct dialogue *dialogue, size_t at, const void *like, size_t keys,
                     void *held);
/* Finds the stored row with the same keys as `row` and reads it into `held`. Returns its index, or SIZE_MAX. */
size_t dialogue_find(const struct engine *engine, const struct dialogue *dialogue, const void *row, void *held);
/* Stores `row` in the dialogue's table at `index`. With SIZE_MAX, adds a new row, which counts against the row limit of the agency
   `cause`; rows of finished exchanges are evicted to make room. Errors as records_add. */
enum err dialogue_keep(struct engine *engine, struct store_batch *batch, const struct dialogue *dialogue, size_t index,
                       const uint8_t cause[static AGENCY_ID_BYTES], const void *row);
/* Does the dialogue allow a row to change from its current state, in `held`, to `state`? */
bool dialogue_follows(const struct dialogue *dialogue, const struct dialogue_head *held, unsigned state);
/* May the client see the row? */
bool dialogue_shown(struct engine *engine, const struct client *client, const struct dialogue *dialogue, const void *row);
/* Is the row's exchange still waiting for a message? False if its state is final or its deadline is long past. */
bool dialogue_open(const struct dialogue *dialogue, const void *row, uint64_t now_ms);
/* true if the row still waits for a message and its deadline has passed */
bool dialogue_overdue(const struct dialogue *dialogue, const void *row, uint64_t now_ms);

statement_handler dialogue_hear; /* handles a message of any dialogue */
/* Changes a copy of a stored row as this agency's message about it will, once that is in the log. */
void dialogue_foresee(const struct engine *engine, const struct item *item, void *row);
/* A person's message is also checked against the stored objects (publish/stricter.h). */
struct dialogue_person {
    struct client *client;
    struct bytes own_source;
    bool withheld; /* is set if an ending has gone without its reason */
};
/* A message that this agency is about to send to another agency as part of an exchange, such as a request for information. */
struct dialogue_said {
    const char *type;    /* the message's type, such as "comity-request" */
    const void *message; /* the message's fields: a struct that the schema of `type` describes */
    const uint8_t *to;   /* id of the recipient agency */
    enum tlp tlp;
    const uint8_t *uuid;  /* UUID for the item that carries the message; null: a random one */
    uint64_t modified_ms; /* of a later issue of an item; otherwise 0 */
    /* send the message over the direct link to the recipient, not through this node's log, if the recipient supports that */
    bool over_link;
    bool of_group; /* it answers the author of a group's object, so a token's groups bind it (publish/addressing.h) */
    /* Handling marks under which the policy checks the message before it is sent. Set them if the message contains free text or
       refers to an object. Null: the policy does not check the message. */
    struct marks *marks;
    /* If a clause of an agreement requires a retention limit and the message's marks have none, the message gets this time as its
       limit; 0: the message is refused in that case. */
    uint64_t kept_until_ms;
    /* the message refers only to the recipient's own content, so it does not count as a disclosure in the ledger */
    bool known_there;
    /* if the recipient is basic, or only a one-way link has named it, this agency keeps the message to itself */
    bool stays_inside;
    struct dialogue_person *person; /* who sends it; null: the node does so by itself */
    /* receives the message's encoded marks, as they were sent; the caller frees the buffer, even after an error */
    struct buf encoded;
};
/* Sends a message of an exchange between two agencies, such as a request or its answer. ERR_MEMORY: `batch` is null. ERR_DENIED:
   the policy refuses the message, which never happens if it is addressed to this agency itself. */
enum err dialogue_say(struct engine *engine, struct store_batch *batch, struct dialogue_said *said);
/* Sends the message, like dialogue_say, to the other agency of the row at `index`, and applies it to that row. */
enum err dialogue_answer(struct engine *engine, struct store_batch *batch, const struct dialogue *dialogue, size_t index,
                         struct dialogue_said *said);
/* dialogue_gate.c: checks whether the policy allows sending the message, and encodes its marks. `cause` receives the grounds for
   the disclosure, for the ledger. */
enum err dialogue_gate(struct engine *engine, struct dialogue_said *said, struct ledger_basis *cause);
/* Is the recipient a basic partner, for which such a message is not (ownlog/node_levels.h)? */
bool dialogue_gate_leaves_out(struct engine *engine, const struct dialogue_said *said);
/* The same for what the person's words reveal. An own source gets its row of the ledger in `batch`. */
enum err dialogue_gate_person(struct engine *engine, struct store_batch *batch, const struct dialogue_said *said,
                              const struct schema *schema);
/* Returns ERR_DENIED, and tells the client which rule refused the last message. */
enum err dialogue_gate_refuse(const struct engine *engine, struct client *client);
/* Commits the batch and waits for the disk; if `err` is set, discards the batch instead. Returns `err`. */
enum err dialogue_commit(struct engine *engine, struct store_batch *batch, enum err err);
/* Commits the batch and waits for the disk, or discards the batch if `err` is set, like dialogue_commit. Also tells the client of
   an error: the policy rule that refused the message, or the text `what` followed by ": out of memory". */
enum err dialogue_done(struct engine *engine, struct client *client, struct store_batch *batch, enum err err, const char *what);

/* A buffer that is large enough, and aligned, for any dialogue's decoded row or message. */
union dialogue_any {
    uint8_t bytes[1024]; /* the largest member comes first, so that initialising the union with {0} zeroes all of it */
    struct dialogue_head head;
    max_align_t aligned;
};

/* dialogue_copy.c: exports the rows that track exchanges with partners, such as requests, for this agency's other nodes, and merges
   those nodes' rows. The callback gets a row as `value`, and as `essence` the part of that row that is the same at all nodes. */
typedef void dialogue_copy_visit(void *context, struct bytes value, struct bytes essence);
void dialogue_copies(const struct engine *engine, const struct dialogue *dialogue, dialogue_copy_visit *visit, void *context);
enum err dialogue_copy_take(struct engine *engine, struct store_batch *batch, const struct dialogue *dialogue, struct bytes value);

#endif
