/* request: one kind of request on the control socket: the roles that may make it, its body, and its handler. Each request is a row
   of node/control/requests.h. */
#ifndef NODE_ENGINE_REQUEST_H
#define NODE_ENGINE_REQUEST_H

#include "gossip/codec/schema.h"
#include "node/control/protocol.h"
#include "node/engine/base/runtime/answer.h"
#include "node/engine/base/runtime/principal.h"

struct approval;
struct engine;
struct client;
struct frame;

enum request_flags {
    /* the request shows objects, so a node that was restored from a backup refuses it until the node has received the recalls made
       since that backup */
    REQUEST_SHOWS = 1,
    REQUEST_CHANGES = 2, /* changes a setting of the node: the ledger records the requester, even if the request is then refused */
    /* the ledger also records the name that the request is about: the first field of its body, or the field after its verb, such as
       "add" */
    REQUEST_NAME = 4,
    /* the ledger also records the names that the request is about: all strings at the start of its body, or after its verb, such as
       "add" */
    REQUEST_NAMES = 8,
    /* Effects (acting.h). */
    REQUEST_DESTROYS = 1 << 4,    /* erases stored objects, own records or evidence */
    REQUEST_MAY_DESTROY = 1 << 5, /* depending on its body, overwrites own records or brings their erasure forward */
    REQUEST_CORRECTS = 1 << 6,    /* takes back or replaces what was published, which never waits for a second person */
    REQUEST_WIDENS = 1 << 7,      /* gives somebody access, or lifts a limit */
    REQUEST_DISCLOSES = 1 << 8,   /* sends content to another agency */
    REQUEST_SIGNS = 1 << 9,       /* binds the agency by an agreement */
    REQUEST_CLOSES = 1 << 10,     /* ends a group */
    /* The name in the ledger's row is a case's, or is free text that may mention cases. The row then has their label. */
    REQUEST_OF_CASE = 1 << 11,
    REQUEST_FREE_TEXT = 1 << 12,
    /* The ledger records every request in which a console user acts, or that has an effect other than disclosing, unless this
       flag says that the handler writes the row. */
    REQUEST_OWN_ROW = 1 << 13,
    REQUEST_OWN_ACCOUNT = 1 << 14, /* changes nothing but the console user's own account, and so needs no right */
    REQUEST_TO_READ = 1 << 15,     /* only reads, so the right that it needs comes without a second factor */
    /* For `reason_for_looking` in the policy file. */
    REQUEST_OF_PERSONS = 1 << 16, /* shows requests for information, which can name persons: a console user needs a reason too */
    REQUEST_GIVES_REASON = 1 << 17,
    /* A thief has made the request at a node that is then revoked with --stolen. What becomes of its effect at the other nodes? */
    REQUEST_THEFT_UNDONE = 1 << 18, /* it is taken back (node/engine/sharing/siblings/suspensions.h, decisions.h) */
    REQUEST_THEFT_LISTED = 1 << 19, /* it stays, and `comity grant list` sends a person to review it */
    /* It never leaves the stolen node; or it only restricts; or it is a step of another request, which is judged. */
    REQUEST_THEFT_HARMLESS = 1 << 20,
    /* A tool takes the answer for all that there is, so a node that lacks objects refuses it. ASK_TAKE decides that itself.
       ASK_VERDICT is about one visitor, whom a refusal may lock out. */
    REQUEST_LISTS_ALL = 1 << 21,
    REQUEST_OR_CASES = 1 << 23, /* the right `cases` does in place of the row's; secrecy_shown then shows only incidents */
};
#define REQUEST_EFFECTS                                                                                                            \
    (REQUEST_DESTROYS | REQUEST_MAY_DESTROY | REQUEST_CORRECTS | REQUEST_WIDENS | REQUEST_DISCLOSES | REQUEST_SIGNS |              \
     REQUEST_CLOSES)
#define REQUEST_THEFT (REQUEST_THEFT_UNDONE | REQUEST_THEFT_LISTED | REQUEST_THEFT_HARMLESS)
/* The bits of a request's flags from this one on are the right (enum user_right) that a console user needs for it. */
#define REQUEST_RIGHT_SHIFT 32

struct request {
    enum frame_type type; /* the request's frame type; 0 ends a table */
    /* if several requests share a frame type: the first field of the body that selects this request, such as "add" or, for a
       number, "2"; null: any first field matches */
    const char *verb;
    const char *name;                    /* the request's name in the log and the ledger, such as "group add" */
    const struct schema *(*table)(void); /* the body's schema; null: not a record, so the handler checks the body */
    unsigned roles;                      /* the permitted roles, as bits of enum principal_role */
    uint64_t flags;                      /* bits of enum request_flags */
    request_answer *answer;
    const struct approval *approval; /* node/engine/operation/approval/approval.h; null: one person is always enough */
};

/* The right that a console user needs for the request; 0: none. */
static inline unsigned request_right(const struct request *request) { return (unsigned)(request->flags >> REQUEST_RIGHT_SHIFT); }

/* Does it change anything? Each such request says what a theft makes of it, or is a second person's word. */
static inline bool request_changes(const struct request *request) {
    return (request->flags & REQUEST_THEFT) != 0 ||
           (request_right(request) == RIGHT_CONFIRM && !(request->flags & REQUEST_TO_READ));
}

/* Are these rights enough for it? */
static inline bool request_entitled(const struct request *request, unsigned rights) {
    return (request_right(request) & ~rights) == 0 || ((request->flags & REQUEST_OR_CASES) && (rights & RIGHT_CASES));
}

/* Is the request an action when a console user makes it? */
static inline bool request_acts(const struct request *request) {
    return request_right(request) != 0 && (request->flags & REQUEST_TO_READ) == 0;
}

/* Returns the entry of `table` that describes the request in this frame, or null. */
const struct request *request_find(const struct request *table, const struct frame *frame);
/* Checks the frame's body against the schema of this kind of request. If the request has a schema (TABLE in requests.h),
   frame->record then points to the decoded body until the next request, so the handler need not parse the body. */
bool request_record(const struct request *request, struct frame *frame) MUST_USE;
/* Size of the text in which request_about names a request's subject for the ledger: names separated by spaces. */
#define REQUEST_ABOUT_BYTES 160
void request_about(char out[static REQUEST_ABOUT_BYTES], const struct request *request, struct bytes body);

#endif
