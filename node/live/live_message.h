/* live_message: the messages between a live feed client and its server (LIVE.md). Pure: converts bytes to structs and back.
   One frame is one message: a MessagePack array whose first element is the message's name. Every value has its shortest form. */
#ifndef NODE_LIVE_MESSAGE_H
#define NODE_LIVE_MESSAGE_H

#include "crypto/bytes.h"
#include "gossip/records/label.h"
#include "node/base/fields.h"
#include "node/control/fetch_wire.h"

#define LIVE_VERSION 1

/* Is nothing of `a` beyond `b`? */
bool live_position_within(struct fetch_position a, struct fetch_position b);

/* --- client to server --- */
enum live_ask_kind { LIVE_HELLO = 1, LIVE_ACK = 2, LIVE_STILL = 3, LIVE_BYE = 4 };

struct live_ask {
    enum live_ask_kind kind;
    struct bytes subscription;      /* HELLO; a valid name, or empty: everything that the client may see. Borrowed */
    bool mirror;                    /* HELLO: the client is a mirror (mirror_message.h), and begins at the start */
    bool stored;                    /* HELLO: go on where the subscription itself stands */
    struct fetch_position position; /* HELLO unless stored, ACK */
    uint64_t credit;                /* HELLO, ACK: so many messages more */
};

/* The messages that a mirror sends. */
const struct schema *live_hello_mirror_schema(void), *live_ack_schema(void), *live_alive_schema(void);

/* Reads a client's message. ERR_VERSION: a hello of another version; ERR_FORMAT: anything else that is not a message of LIVE.md. */
enum err live_ask_read(struct live_ask *out, struct bytes message) MUST_USE;

/* --- server to client; all but an error begin with the position up to which the client then has everything --- */
struct live_object {
    struct fetch_position position;
    uint64_t added_us;
    struct bytes label, author, id, type; /* UTF-8 */
    unsigned versions;                    /* CONTROL_VERSION_ bits */
    struct bytes text;                    /* JSON; written on one line */
    struct bytes verdict, reason;         /* names of node/assess/verdict.h; empty: the object is no indicator */
};

void live_write_object(struct buf *out, const struct live_object *object);
struct live_withdrawn {
    struct fetch_position position;
    uint64_t moment_us;
    struct bytes label, author, id, type; /* UTF-8 */
    uint64_t cursor;                      /* where the object stood */
    struct bytes cause;
};
SCHEMA_FOR(live_withdrawn);
/* Messages that hold nothing else: of a struct fetch_position. */
const struct schema *live_welcome_schema(void), *live_reset_schema(void), *live_still_schema(void);
/* `code`: an error code from LIVE.md, for programs; `text`: the problem and its fix, for people. */
void live_write_error(struct buf *out, const char *code, const char *text);

#endif
