/* client: the command line's side of the control socket: connect, ask, read the answers, say what went wrong. */
#ifndef NODE_CLIENT_H
#define NODE_CLIENT_H

#include "node/cmd/cli/command.h"
#include "node/client/link.h"
#include "node/formats/json/document_map.h"

struct answer; /* node/control/answer.h */
struct answer_reader;

struct client {
    const struct invocation *invocation;
    struct link link;
    struct answer_reader *reader; /* of objects; null before the first */
    bool incomplete;              /* an answer lacked what the node could not read (client_ended_partly) */
};

/* Connects to the node of invocation->dir; says what to do when it cannot, and returns the exit code. */
enum outcome client_open(struct client *client, const struct invocation *invocation) MUST_USE;
/* From now on client_open uses this connection, which stays open, and not the control socket. */
void client_given(int fd);
bool client_is_given(void);
void client_close(struct client *client);

/* Asks, hands answers to `part` (link.h), and reads to the end; says what went wrong. `done`, which may be null: the body of DONE, until the next
   question. The whole of most questions. */
enum outcome client_exchange(struct client *client, const struct link_question *question, link_part *part, void *context,
                             struct bytes *done) MUST_USE;
/* The same where DONE tells so many numbers; 0: whatever it tells. */
enum outcome client_counts(struct client *client, const struct link_question *question, link_part *part, void *context,
                           uint64_t *counts, size_t count) MUST_USE;
/* The same of a node that is asked nothing else: connects, asks and closes. */
enum outcome client_once(const struct invocation *invocation, const struct link_question *question, uint64_t *counts,
                         size_t count) MUST_USE;

/* The `part` of a question that objects answer (ANSWER_OBJECT), with one of these as its context: each object is visited, whose views live until the next. */
struct client_answers {
    struct client *client;
    enum err (*visit)(void *context, const struct answer *answer);
    void *context;
};
enum err client_answer(void *answers, const struct frame *frame);

/* Both where the answer is one document, which is appended. */
enum outcome client_document(struct client *client, const struct link_question *question, struct buf *document) MUST_USE;
enum outcome client_fetch(const struct invocation *invocation, const struct link_question *question, struct buf *document) MUST_USE;
/* Prints it: as JSON with --json, else in these words, which return ERR_FORMAT for what they cannot read. Null: document_text. */
typedef enum err client_words(struct buf *out, struct bytes document);
enum outcome client_document_print(const struct invocation *invocation, struct bytes document, client_words *words);
/* The same of rows that were asked for in parts, as {KEY: [...]}, if that went well; frees them. */
enum outcome client_rows_print(const struct invocation *invocation, enum outcome asked, const char *key, struct document_rows *rows,
                               client_words *words) MUST_USE;
/* All of this. */
enum outcome client_print(const struct invocation *invocation, const struct link_question *question, client_words *words) MUST_USE;

/* `comity NOUN show NAME` where the node only lists: prints the row of the answer's list `key` that has this "name". */
enum outcome client_print_named(const struct invocation *invocation, const struct link_question *question,
                                const char *key) MUST_USE;

/* Says what went wrong and returns the exit code: the connection failed; or else what the node refused, if anything. */
enum outcome client_lost(const struct client *client, enum err error);
enum outcome client_ended(const struct client *client, enum err err, const struct link_end *end);
/* Like client_ended, for a command that asks many questions and goes on when the node could not read all that one of them needs.
   That is said once, and client_outcome makes it the command's exit code, whatever else was found. */
enum outcome client_ended_partly(struct client *client, enum err err, const struct link_end *end);
enum outcome client_outcome(const struct client *client, enum outcome outcome);

/* Behind what the node's policy decided: notes on standard error that policy.yaml says something else by now, if it does. */
void client_policy_note(const struct invocation *invocation);

/* Call before a recall looks for its objects (ASK_RECALLING). False: the node was restored, and may still lack some. */
bool client_recalling(struct client *client);
/* A recall is an entry of this node's log, so it waits while the node may not write one, as after a start without any peer. Says
   so. */
void client_recall_note(struct client *client);

/* The node reads the card pinned as NAME again if it runs; *running tells. Says nothing when it does not run. */
enum outcome client_trust_reload(const struct invocation *invocation, const char *name, bool *running) MUST_USE;

#endif
