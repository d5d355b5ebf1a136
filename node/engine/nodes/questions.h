/* questions: what a command asks of the whole agency. This node passes the question on to the agency's other nodes, and gives the command their answers, and the name of each node that
   gave none. A node that is asked looks through what it holds, a piece at a time, with a row in its own ledger. gossip/AGENCY.md */
#ifndef NODE_QUESTIONS_H
#define NODE_QUESTIONS_H

#include "crypto/agency.h"
#include "gossip/schema.h"
#include "node/engine/ownlog/statement.h"
#include "node/engine/runtime/answer.h"
#include "node/engine/runtime/state.h"

#define QUESTION_ID_BYTES  16
#define QUESTION_KNOWN_MAX 512        /* versions of objects that the asking node has itself */
#define QUESTION_LASTS_MS  3600000ull /* then nobody waits for an answer any more */
#define QUESTION_TYPE      "comity-node-question"
#define ANSWER_TYPE        "comity-node-answer"
#define ANSWER_PART_BYTES  (7 * 1024) /* goes over a link: node/engine/ownlog/say.h */
#define ANSWER_PARTS_MAX   1024

enum question_what {
    QUESTION_LEDGER = 1,  /* does the disclosure ledger hold together? */
    QUESTION_SUBJECT = 2, /* what is held and was disclosed about a value or person? */
    QUESTION_ERASE = 3    /* take out all that is held about it: node/engine/nodes/erasures.h */
};

struct node_question {
    uint8_t id[QUESTION_ID_BYTES];
    enum question_what what;
    struct bytes by; /* who asks there */
    struct bytes value;
    struct bytes known;  /* 8 bytes each: question_version_mark; answers leave these out */
    struct bytes reason; /* of an erasure */
};
SCHEMA_FOR(node_question);

/* A part of an answer; no parts: the node begins to look. */
struct node_answer {
    uint8_t id[QUESTION_ID_BYTES];
    uint64_t part, parts;
    struct bytes text; /* [type uint, body bin]...: frames of the control socket */
};
SCHEMA_FOR(node_answer);

struct client;
struct engine;
struct frame;
struct item;
struct matter_visitor;
struct questions;

enum err questions_load(struct engine *engine) MUST_USE;
void questions_free(struct engine *engine);
void questions_work(struct engine *engine);
void questions_matters(struct engine *engine, const struct matter_visitor *visitor);
uint64_t questions_due_ms(const struct engine *engine); /* monotonic: when there is more to do */
/* To this node of the agency, for as long as somebody waits. No log shows it. */
enum err nodes_say(struct engine *engine, struct store_batch *batch, const char *type, const struct schema *schema,
                   const void *record, const uint8_t node_id[static NODE_ID_BYTES], uint64_t lasts_ms) MUST_USE;
/* This node erases what it was asked to; `over`: it has. */
enum err node_answer_erasure(struct engine *engine, struct store_batch *batch, const uint8_t id[static QUESTION_ID_BYTES],
                             const uint8_t node_id[static NODE_ID_BYTES], bool over) MUST_USE;
/* Of a version of an object: the same at all nodes. */
uint64_t question_version_mark(const struct item *item);
statement_handler node_question_take, node_answer_take;

/* --- looks.c: questions of other nodes --- */
struct looks;
struct looks *questions_looks(const struct engine *engine);
struct looks *looks_new(void); /* null: without memory */
void looks_free(struct looks *looks);
void looks_work(struct engine *engine, struct looks *looks);
bool looks_busy(const struct looks *looks);
/* The asking node hears that there will be an answer. ERR_FULL: too many are asked. */
enum err looks_add(struct engine *engine, struct store_batch *batch, const uint8_t node_id[static NODE_ID_BYTES],
                   const struct node_question *question) MUST_USE;

MODULE_LATE_STATE(questions);

#endif
