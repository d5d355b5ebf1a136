/* link: a connection to the engine, and requests over it. The command line connects to DIR/control.sock; the web, live and hook
   processes have connections that the parent made (link_pool.h). node/control/requests.h lists the requests. */
#ifndef NODE_LINK_H
#define NODE_LINK_H

#include "node/control/bodies.h"
#include "node/control/page_record.h"
#include "node/refusals/refusal.h"

#define LINK_WHY_BYTES 512

struct link {
    struct channel channel;
    uint64_t asked;         /* the tag (serial number) of the last request sent on this connection */
    uint64_t answered;      /* the tag of the last request that was answered or abandoned */
    struct link_pool *pool; /* the pool that owns this connection, in the web, live or hook process; null in a command */
    /* the client on whose behalf the web, live or hook process asks (FRAME_ASK_AS); empty: the process itself */
    struct bytes as;
};

/* Handles each reply to a request except the last. An error ends the request, and further replies are read and dropped. ERR_FORMAT:
   the engine sent an invalid reply. */
typedef enum err link_part(void *context, const struct frame *frame);

struct link_question {
    enum frame_type type;
    const struct schema *schema; /* how to encode `record` as the request's body; null: send an empty array */
    const void *record;
    const struct buf *body; /* an already encoded request body, sent instead of `record`; null: use `record` */
    int timeout_ms;         /* the longest wait for a reply; 0: the pool's timeout, or no limit without a pool */
    link_part *part;        /* called for each reply frame before the final one; null: such frames are an error */
    void *context;
    const struct schema *told_schema; /* how to decode the final reply frame into `told`; null: the caller decodes it */
    void *told;
};
/* Build a request of node/control/requests.h. ASK gives the initialisers of a struct link_question for its type and body; QUESTION
   gives a whole struct. Examples: `const struct link_question question = {ASK(EVIDENCE, ask_named, asked_text("notice"),
   asked_text(id)), .timeout_ms = 5000};` and `client_document(&client, QUESTION(STATUS, ask_nothing), &document);` */
#define ASK(TYPE, T, ...)      ASK_OF(TYPE, T, (&(const struct T){__VA_ARGS__}))
#define QUESTION(TYPE, T, ...) (&(const struct link_question){ASK(TYPE, T, __VA_ARGS__)})
/* Like the macros ASK and QUESTION, but the request's body is RECORD, a pointer to an existing struct T. QUESTION_OF also takes
   further initialisers of struct link_question. */
#define ASK_OF(TYPE, T, RECORD)           .type = FRAME_ASK_##TYPE, .schema = T##_schema(), .record = RECORD
#define QUESTION_OF(TYPE, T, RECORD, ...) (&(const struct link_question){ASK_OF(TYPE, T, RECORD), __VA_ARGS__})
/* Initialisers of a struct link_question that decode the final reply frame into RECORD, a struct T. T must not contain pointers
   into the frame. */
#define TOLD(T, RECORD) .told_schema = T##_schema(), .told = RECORD

/* The result of a request. `err` is OK, an error from the engine or from `part`, or the reason why nothing was sent: the record or
   body exceeds its limits. */
struct link_end {
    enum err err;
    char why[LINK_WHY_BYTES]; /* the error message, in the command line's words; "": none */
    struct refusal refusal;   /* programs decide by refusal_id(&refusal, err) */
    struct bytes done;        /* the body of the final reply frame; valid until the next request */
};

/* Sends a request and reads all its replies. OK: `end` has the result. After any other value (ERR_CLOSED, ERR_TIMEOUT, ERR_FORMAT,
   ERR_MEMORY) the connection is unusable, because further frames would match no request; its pool, if any, is marked as broken. */
enum err link_ask(struct link *link, const struct link_question *question, struct link_end *end);

/* link_send sends a request and link_answer reads its replies, so that requests can be pipelined (replies come in the same order)
   and a loop need not block. Zero `end` before the first link_answer. ERR_TIMEOUT: no frame arrived for `timeout_ms` (-1: no limit)
   and the reply is incomplete; the next call continues it. */
enum err link_send(struct link *link, const struct link_question *question);
enum err link_answer(struct link *link, const struct link_question *question, struct link_end *end, int timeout_ms);

/* For a request that never ends (FRAME_ASK_WATCH): waits up to `timeout_ms` for the next reply, then passes all available replies
   to `part`. ERR_TIMEOUT: there was none. */
enum err link_receive(struct link *link, link_part *part, void *context, int timeout_ms);

/* A link_part callback for ANSWER_DOCUMENT replies: appends them to `context`, a struct buf, unless it is null. */
enum err link_document(void *context, const struct frame *frame);
/* A link_part callback for replies that contain only bytes (struct told_bytes): appends the bytes to `out`, a struct buf. */
enum err link_bytes(void *out, const struct frame *frame);
/* link_page is a link_part callback for ANSWER_PAGE replies, with a struct link_records as the context. It visits each record; the
   record's views are valid until the visit returns. */
typedef enum err link_visit(void *context, const struct page_record *record);
struct link_records {
    link_visit *visit;
    void *context;
};
enum err link_page(void *records, const struct frame *frame);

/* Makes one request to the node in DIR, if it runs: connects, sends, and closes. ERR_CLOSED: no node runs there; ERR_IO: the node
   closed the connection; other errors as for control_connect and link_ask. end->done is empty. */
enum err link_once(const char *dir, const struct link_question *question, struct link_end *end);

#endif
