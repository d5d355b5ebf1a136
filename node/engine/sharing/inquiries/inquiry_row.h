/* inquiry_row: one request for information and its progress, as both sides store it. */
#ifndef NODE_INQUIRY_ROW_H
#define NODE_INQUIRY_ROW_H

#include "gossip/statements/inquiry.h"
#include "gossip/records/marks.h"
#include "gossip/policy/policy.h"
#include "node/engine/base/runtime/state.h"
#include "node/engine/sharing/exchange/dialogue.h"

/* A stored request for information. Its byte fields point into the encoded row. */
struct inquiry_row {
    struct dialogue_head head; /* the other agency and the request's state (enum inquiry_state) */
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
    uint64_t wished_ms; /* until when the asker has asked to go on preserving; 0: it has not */
};
SCHEMA_FOR(inquiry_row);

/* The deadline for the answer. */
static inline uint64_t inquiry_row_due_ms(const struct inquiry_row *row) {
    return row->until_ms ? row->until_ms : inquiry_due_ms(&row->inquiry, row->received_ms);
}
/* The data are being preserved, and the deadline is the end of that period. */
static inline bool inquiry_row_preserved(const struct inquiry_row *row) {
    return row->inquiry.kind == INQUIRY_KIND_PRESERVATION && row->head.state == INQUIRY_IN_WORK;
}
/* Is it answered, and the whole answer is that the agency holds nothing on the subject? */
static inline bool inquiry_row_no_record(const struct inquiry_row *row) {
    const bool answered = row->head.state == INQUIRY_ANSWERED || row->head.state == INQUIRY_PARTLY_ANSWERED;
    return answered && row->objects.count == 0 && bytes_equal_text(row->reason, INQUIRY_NO_RECORD);
}
enum tlp inquiry_row_tlp(const struct inquiry_row *row);
/* The label to store in a request's row. The default, TLP:AMBER, becomes TLP_NONE, so that a request without newer fields is stored
   as in the first release. */
static inline enum tlp inquiry_tlp_kept(enum tlp tlp) { return tlp == TLP_AMBER ? TLP_NONE : tlp; }
/* Finds the request for information with the id that a client gave, and returns its row as users see it (unsent.h) and that row's
   index. After an error, the error message for the client is set. */
enum err inquiry_named(struct engine *engine, struct client *client, struct bytes id, size_t *at, struct inquiry_row *row);

/* The following functions (inquiry_say.c) send the messages that follow a request for information, such as a change of its state or
   its cancellation. */
/* Sends the other agency a follow-up message of this type about the stored request for information at `index`. The
   message's reason is free text, so the policy checks the message as if it had the request's marks. ERR_DENIED: the policy
   refuses. */
enum err inquiry_say(struct engine *engine, struct store_batch *batch, size_t index, const char *type, struct inquiry_news *news);
/* Sends the other agency a follow-up message about the stored request for information at `index` (see inquiry_say). Then answers
   the local client with that request's id and state. */
enum err inquiry_say_for(struct engine *engine, struct dialogue_person *person, const struct frame *frame, size_t index,
                         const char *type, struct inquiry_news *news);

/* Answers a client with the request's id and state. */
enum err inquiry_answer(const struct engine *engine, const struct dialogue_person *person, const struct frame *frame, size_t index);
/* Confirms that data are preserved until then. An error comes with its message. */
enum err inquiry_preserved_say(struct engine *engine, struct client *client, size_t index, uint64_t until_ms);

/* inquiry_keep.c: how long a request, and the data that it is about, are kept. A request's retention is a mark of its item, so the
   asker moves it by issuing the item again. */
struct inquiry_keeping {
    bool checked; /* no deadline has moved since the retentions were compared with them */
};
MODULE_STATE(inquiry_keeping);
void inquiry_keep_work(struct engine *engine);
uint64_t inquiry_retention_ms(struct bytes marks); /* 0: none */
/* Is there a request to produce the data that were preserved under this one? `open`: only one that awaits its answer counts. */
bool inquiry_production_follows(const struct engine *engine, const uint8_t id[static INQUIRY_ID_BYTES], bool open);
/* Must the data of this request to preserve be kept: is its period running, or its production undecided? */
bool inquiry_preservation_needed(const struct engine *engine, const uint8_t id[static INQUIRY_ID_BYTES]);

#endif
