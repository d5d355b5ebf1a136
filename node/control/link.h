/* link: a connection to the engine, and questions asked over it. The command line connects to DIR/control.sock; the web, live and hook processes have
   connections that the parent made (link_pool.h). What may be asked stands in node/control/requests.h. */
#ifndef NODE_LINK_H
#define NODE_LINK_H

#include "node/control/bodies.h"
#include "node/control/page_record.h"

#define LINK_WHY_BYTES 512

struct link {
    struct channel channel;
    uint64_t asked;         /* the tag of the last question */
    uint64_t answered;      /* of the last one that was answered, or given up */
    struct link_pool *pool; /* of an outer process; null: the command line's */
    struct bytes as;        /* of an outer process: for whom it asks (FRAME_ASK_AS); empty: for itself */
    bool busy;              /* somebody took it out of the pool */
};

/* An answer before the last one of a question. What it returns ends the question with that error; what else comes is read and dropped.
   ERR_FORMAT: the engine said what it may not. */
typedef enum err link_part(void *context, const struct frame *frame);

struct link_question {
    enum frame_type type;
    const struct schema *schema; /* null: an empty array */
    const void *record;
    const struct buf *body; /* in place of a record; null: none */
    int timeout_ms;         /* without an answer; 0: none, or the pool's */
    link_part *part;        /* null: nothing may come before the last answer */
    void *context;
    const struct schema *told_schema; /* null: the asker reads the body of DONE */
    void *told;
};
/* A request of node/control/requests.h with its record, among the fields of a question, and as a question of its own:
       const struct link_question question = {ASK(EVIDENCE, ask_named, asked_text("notice"), asked_text(id)), .timeout_ms = 5000};
       client_document(&client, QUESTION(STATUS, ask_nothing), &document); */
#define ASK(TYPE, T, ...)      ASK_OF(TYPE, T, (&(const struct T){__VA_ARGS__}))
#define QUESTION(TYPE, T, ...) (&(const struct link_question){ASK(TYPE, T, __VA_ARGS__)})
/* The same of a record that stands there already; further fields may follow. */
#define ASK_OF(TYPE, T, RECORD)           .type = FRAME_ASK_##TYPE, .schema = T##_schema(), .record = RECORD
#define QUESTION_OF(TYPE, T, RECORD, ...) (&(const struct link_question){ASK_OF(TYPE, T, RECORD), __VA_ARGS__})
/* The field that reads the body of DONE into a record, which may have no views. */
#define TOLD(T, RECORD) .told_schema = T##_schema(), .told = RECORD

/* How it ended: `err` is what the engine says, or `part`; or why nothing was asked, as the record or body is beyond its limits. OK: done. */
struct link_end {
    enum err err;
    char why[LINK_WHY_BYTES]; /* in words; "" without any */
    struct bytes done;        /* the body of DONE, until the next question */
};

/* Asks, and reads answers until the last one. OK: `end` tells how it went. Else the connection is of no use any more, as what else comes over it
   belongs to no question: ERR_CLOSED, ERR_TIMEOUT, ERR_FORMAT, ERR_MEMORY; a pool is told of it. */
enum err link_ask(struct link *link, const struct link_question *question, struct link_end *end) MUST_USE;

/* Both halves of it, for questions on the way together, whose answers come in the same order, and for loops that may not wait. `end` begins as zeros.
   ERR_TIMEOUT: the answer is not complete after so long without a frame; the next call goes on with it. -1: waits as long as it takes. */
enum err link_send(struct link *link, const struct link_question *question) MUST_USE;
enum err link_answer(struct link *link, const struct link_question *question, struct link_end *end, int timeout_ms) MUST_USE;

/* For a question without an end (FRAME_ASK_WATCH): waits so long for the next answer, and hands over all that are there. ERR_TIMEOUT: there was none. */
enum err link_hear(struct link *link, link_part *part, void *context, int timeout_ms) MUST_USE;

/* A `part` for answers of ANSWER_DOCUMENT: appended to the struct buf of the context, if there is one. */
enum err link_document(void *context, const struct frame *frame);
/* The same for answers that are just bytes (struct told_bytes). */
enum err link_bytes(void *out, const struct frame *frame);
/* The same for answers of ANSWER_PAGE, with a struct link_records as the context: each record is visited, whose views live until the return. */
typedef enum err link_visit(void *context, const struct page_record *record);
struct link_records {
    link_visit *visit;
    void *context;
};
enum err link_page(void *records, const struct frame *frame);

/* The whole of asking the node of DIR once, if it runs: connects, asks, and closes. ERR_CLOSED: no node runs there; ERR_IO: it
   closed the connection; others as of control_connect and link_ask. end->done is gone. */
enum err link_once(const char *dir, const struct link_question *question, struct link_end *end) MUST_USE;

#endif
