/* questions: each node has its own store and ledger, but a person who asks for their data is owed the whole agency's answer. Say
   an officer asks at A1 while A3 is off. The answer has what A1 and A2 have found, and says that A3 is missing.

   This file: a command's questions to the whole agency. This node forwards the question to the agency's other nodes. It gives
   the command their answers and the name of each node that did not answer. An asked node searches its data in steps and adds a
   row to its own ledger. gossip/AGENCY.md */
#ifndef NODE_QUESTIONS_H
#define NODE_QUESTIONS_H

#include "crypto/agency.h"
#include "crypto/units.h"
#include "gossip/codec/schema.h"
#include "node/engine/base/ownlog/statement.h"
#include "node/engine/base/runtime/answer.h"
#include "node/engine/base/runtime/state.h"

#define QUESTION_ID_BYTES  16
#define QUESTION_KNOWN_MAX 512     /* most object versions that a question can list as already known to the asking node */
#define QUESTION_LASTS_MS  HOUR_MS /* lifetime of a question to the agency's other nodes; after it, nobody waits for an answer */
#define QUESTION_TYPE      "comity-node-question"
#define ANSWER_TYPE        "comity-node-answer"
/* most bytes of an answer in one message, so that it can be sent directly over a link (node/engine/base/ownlog/say.h) */
#define ANSWER_PART_BYTES (7 * 1024)
#define ANSWER_PARTS_MAX  1024

enum question_what {
    QUESTION_LEDGER = 1,   /* verify the disclosure ledger */
    QUESTION_SUBJECT = 2,  /* report the stored and disclosed data about a value or person */
    QUESTION_ERASE = 3,    /* erase all data about a value or person: node/engine/law/nodes/erasures.h */
    QUESTION_TRANSFERS = 4 /* report the transfers of personal data; the value is the period, as two times of 8 bytes */
};

struct node_question {
    uint8_t id[QUESTION_ID_BYTES];
    enum question_what what;
    struct bytes by; /* the person on whose behalf another node of the agency asks the question */
    struct bytes value;
    /* object versions that the asking node already has, so that the answers can omit them: an 8-byte hash (question_version_mark)
       for each */
    struct bytes known;
    struct bytes reason; /* the reason for an erasure */
};
SCHEMA_FOR(node_question);

/* One piece of a sibling node's answer to a question: piece number `part` of `parts` in all. If `parts` is 0, the message says only
   that the sibling has begun to search. */
struct node_answer {
    uint8_t id[QUESTION_ID_BYTES];
    uint64_t part, parts;
    /* this piece of the answer; the concatenated pieces form a sequence of control socket frames, each a type (uint) and a body
       (bin) */
    struct bytes text;
};
SCHEMA_FOR(node_answer);

struct client;
struct engine;
struct frame;
struct item;
struct matter_visitor;
struct questions;

enum err questions_load(struct engine *engine);
void questions_free(struct engine *engine);
void questions_work(struct engine *engine);
void questions_matters(struct engine *engine, const struct matter_visitor *visitor);
uint64_t questions_due_ms(const struct engine *engine); /* when questions_work must run next (monotonic) */
/* Sends a statement, valid for `lasts_ms`, to the node `node_id` of this agency. The statement appears in no log. */
enum err nodes_say(struct engine *engine, struct store_batch *batch, const char *type, const struct schema *schema,
                   const void *record, const uint8_t node_id[static NODE_ID_BYTES], uint64_t lasts_ms);
/* Tells the node that requested an erasure that this node is carrying it out or, if `over` is set, has finished it. */
enum err node_answer_erasure(struct engine *engine, struct store_batch *batch, const uint8_t id[static QUESTION_ID_BYTES],
                             const uint8_t node_id[static NODE_ID_BYTES], bool over);
/* Asks the agency's other nodes for their data about a value or person, but for the versions `known` (question_version_mark, 8
   bytes each). `heard` gets a document {answered, here, node, why} for each node, then that node's ANSWER_HELD, ANSWER_KEPT and
   ANSWER_LEDGER, and its summary. The last frame is an empty ANSWER_DONE. */
typedef void nodes_heard(struct client *client, const struct frame *frame);
enum err nodes_subject_ask(struct engine *engine, struct client *client, struct bytes value, struct bytes known,
                           nodes_heard *heard);
/* Returns a hash of the object's id and modification time, which identifies this version at all nodes. */
uint64_t question_version_mark(const struct item *item);
statement_handler node_question_take, node_answer_take;

/* --- looks.c: questions from other nodes --- */
struct looks;
struct looks *questions_looks(const struct engine *engine);
struct looks *looks_new(void); /* creates the queue of questions from the agency's other nodes; null: out of memory */
void looks_free(struct looks *looks);
void looks_work(struct engine *engine, struct looks *looks);
bool looks_busy(const struct looks *looks);
/* Queues a question and tells the asking node that an answer will follow. ERR_FULL: too many questions are queued. */
enum err looks_add(struct engine *engine, struct store_batch *batch, const uint8_t node_id[static NODE_ID_BYTES],
                   const struct node_question *question);

MODULE_LATE_STATE(questions);

#endif
