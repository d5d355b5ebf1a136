/* request: one kind of request on the control socket: the roles that may make it, its body, and its handler. Each request is a row
   of node/control/requests.h. */
#ifndef NODE_ENGINE_REQUEST_H
#define NODE_ENGINE_REQUEST_H

#include "gossip/codec/schema.h"
#include "node/control/protocol.h"
#include "node/engine/runtime/answer.h"
#include "node/engine/runtime/principal.h"

struct engine;
struct client;
struct frame;

enum request_flags {
    REQUEST_SHOWS = 1,   /* shows objects: refused until a restored node has received the recalls since its backup */
    REQUEST_CHANGES = 2, /* changes a setting of the node: the ledger records the requester, even if the request is then refused */
    REQUEST_NAME = 4,    /* the ledger also records the name that follows the request's verb, or that starts its body */
    REQUEST_NAMES = 8,   /* the ledger also records all strings that follow the request's verb, or that start its body */
};

struct request {
    enum frame_type type; /* the request's frame type; 0 ends a table */
    const char *verb;     /* first field of the body ("add", or a number: "2") if one type has several requests; null: any */
    const char *name;     /* the request's name in the log and the ledger, such as "group add" */
    const struct schema *(*table)(void); /* the body's schema; null: not a record, so the handler checks the body */
    unsigned roles;                      /* the permitted roles, as bits of enum principal_role */
    unsigned flags;                      /* bits of enum request_flags */
    request_answer *answer;
};

/* Returns the entry of `table` that describes the request in this frame, or null. */
const struct request *request_find(const struct request *table, const struct frame *frame);
/* Checks the body against the row's schema. For a TABLE body, frame->record then points to the decoded record until the next
   request, so the handler need not parse the body. */
bool request_record(const struct request *request, struct frame *frame) MUST_USE;
/* Size of the text in which request_about names a request's subject for the ledger: names separated by spaces. */
#define REQUEST_ABOUT_BYTES 160
void request_about(char out[static REQUEST_ABOUT_BYTES], const struct request *request, struct bytes body);

#endif
