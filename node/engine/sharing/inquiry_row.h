/* inquiry_row: one request for information and its progress, as both sides store it. */
#ifndef NODE_INQUIRY_ROW_H
#define NODE_INQUIRY_ROW_H

#include "gossip/statements/inquiry.h"
#include "gossip/records/marks.h"
#include "gossip/policy/policy.h"
#include "node/engine/sharing/topic.h"

/* A stored request for information. Its byte fields point into the encoded row. */
struct inquiry_row {
    struct topic_head head; /* the other agency and the request's state (enum inquiry_state) */
    struct bytes reason;
    struct schema_list objects; /* ids of the objects that answer the request */
    struct inquiry inquiry;
    struct bytes marks; /* the request's encoded handling marks, which its answers inherit; empty: none */
    enum tlp tlp;       /* the request's label; TLP_NONE means TLP:AMBER, the default */
    /* When a node of the asked agency received the request, and when a person there saw it; 0: not yet, as far as is known. */
    uint64_t received_ms, seen_ms;
    /* When the asked agency announced a delay, and the new deadline; 0: no delay was announced. */
    uint64_t term_ms, until_ms;
    struct bytes delay; /* the asked agency's reason for delaying its answer to the request */
};
SCHEMA_FOR(inquiry_row);

/* The deadline for the answer. */
static inline uint64_t inquiry_row_due_ms(const struct inquiry_row *row) {
    return row->until_ms ? row->until_ms : inquiry_due_ms(&row->inquiry, row->received_ms);
}
enum tlp inquiry_row_tlp(const struct inquiry_row *row);
/* The label to store in a request's row. The default, TLP:AMBER, becomes TLP_NONE, so that a request without newer fields is stored
   as in the first release. */
static inline enum tlp inquiry_tlp_kept(enum tlp tlp) { return tlp == TLP_AMBER ? TLP_NONE : tlp; }
/* Finds the request for information with the id that a client gave, and returns its stored row and that row's index. After an
   error, the error message for the client is set. */
enum err inquiry_named(struct engine *engine, struct client *client, struct bytes id, size_t *at, struct inquiry_row *row) MUST_USE;

/* The following functions (inquiry_say.c) send the messages that follow a request for information, such as a change of its state or
   its cancellation. */
/* Sends the other agency a follow-up message of this type about the stored request for information at `index`, at once. The
   message's reason is free text, so the policy checks the message as if it had the request's marks. ERR_DENIED: the policy
   refuses. */
enum err inquiry_say(struct engine *engine, struct store_batch *batch, size_t index, const char *type,
                     struct inquiry_news *news) MUST_USE;
/* Sends the other agency a follow-up message about the stored request for information at `index` (see inquiry_say). Then answers
   the local client with that request's id and state. */
enum err inquiry_say_for(struct engine *engine, struct client *client, const struct frame *frame, size_t index, const char *type,
                         struct inquiry_news *news) MUST_USE;

/* Answers a client with the request's id and state. */
enum err inquiry_answer(const struct engine *engine, struct client *client, const struct frame *frame, size_t index) MUST_USE;

#endif
