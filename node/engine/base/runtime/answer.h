/* answer: replies to a request on the control socket. */
#ifndef NODE_ENGINE_ANSWER_H
#define NODE_ENGINE_ANSWER_H

#include "gossip/codec/schema.h"
#include "node/control/frame.h"
#include "node/refusals/refusal.h"
#include "node/store/read_failures.h"

struct client;
struct engine;

/* A reply that shows stored data is whole, or says that it is not: if a read of the store failed while it was made, it ends with
   that error in place of its DONE, or of a refusal such as "not found". What was sent before stands. No handler needs to check. */
struct reply_reads {
    bool whole;            /* the request is of that kind */
    bool changes;          /* it changes something: its DONE waits for the disk, and a failed write takes its place */
    struct store *store;   /* null: no code runs for the reply now */
    struct read_mark mark; /* since when it does */
    enum err missed;       /* in earlier turns */
};
/* Around each turn of work for a client's request. */
void server_turn_begin(struct client *client, struct store *store);
void server_turn_end(struct client *client);
/* OK, or why the client's reply so far may lack something. */
enum err server_missed(const struct client *client);

/* Answers a request. OK: the request was answered, or will be later (server_later). On any other value the caller ends the request
   with an ERROR (server_end). */
typedef enum err request_answer(struct engine *engine, struct client *client, const struct frame *frame) MUST_USE;
/* Checks whether the client's deferred request can be answered now. If it returns an error, the caller ends the request with an
   ERROR reply. */
typedef enum err client_go_on(struct engine *engine, struct client *client) MUST_USE;
/* Evaluates to `err`, and stores a refusal for the client: an id of node/refusals/refusal_rows.h and its values, each as
   WITH(name, value). This is a macro so that compilers see the value. */
#define server_refuse_as(client, err, ...) (SERVER_REFUSAL(client, __VA_ARGS__, {0}), (err))
#define SERVER_REFUSAL(client, id, ...)    server_refusal(client, id, (const struct document_key[]){__VA_ARGS__})
void server_refusal(struct client *client, const char *id, const struct document_key *values);
/* The same for a refusal that is made already. Returns `err`. */
enum err server_refuse_with(struct client *client, enum err err, const struct refusal *refusal);
/* Takes the result of a request handler. If it is an error, ends the request with the message that server_refuse_as stored. */
void server_end(struct client *client, uint64_t tag, enum err err);
/* Sends an ERROR at once. For code that answers a client outside a request_answer or client_go_on callback. */
void server_error(struct client *client, uint64_t tag, enum err err, const char *format, ...) __attribute__((format(printf, 4, 5)));

/* Defers the request (client->tag) to a later round. Until then nothing more is read from this client, and `go_on` is called in
   every round. With a null `go_on`, the code that obtains the result sends the reply. */
void server_later(struct client *client, uint64_t tag, client_go_on *go_on);
void server_answer(struct client *client, enum frame_type type, uint64_t tag, struct bytes body);
/* Sends the client a frame whose whole body is `record`, encoded by `schema` (node/control/bodies.h). */
void server_record(struct client *client, enum frame_type type, uint64_t tag, const struct schema *schema, const void *record);

/* server_counts, server_bytes and server_document end a request and return OK, so that a handler can return their result. */
/* Ends the request with a final reply (DONE) that carries `counts`. */
enum err server_counts(struct client *client, uint64_t tag, const uint64_t *counts, uint32_t count);
/* Sends these bytes as the reply, then the frame that ends the request (DONE). */
enum err server_bytes(struct client *client, enum frame_type type, uint64_t tag, struct bytes bytes);
/* Sends a document, then the frame that ends the request (DONE), and frees the document. Sends an ERROR instead if the buffer has
   failed. */
enum err server_document(struct client *client, uint64_t tag, struct buf *document);

#endif
