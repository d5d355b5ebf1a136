/* api_call: one call of an operation, from its checked input to its answer. */
#ifndef NODE_WEB_API_CALL_H
#define NODE_WEB_API_CALL_H

#include "node/formats/json/document.h"
#include "node/formats/json/jsontree.h"
#include "node/web/api/api_operation.h"
#include "node/web/web_state.h"

#define API_CURSOR_BYTES 96

struct api_call {
    struct web_request *request;
    const struct api_operation *operation;
    struct web_proof proof;
    struct jsontree input;
    uint32_t parameters, body;     /* the objects in `input` */
    char cursor[API_CURSOR_BYTES]; /* decoded; "": the list begins */

    unsigned status; /* of a refusal; 0: there is none */
    enum err err;
    struct refusal refusal;
    char why[LINK_WHY_BYTES]; /* of a general refusal */

    struct buf document, done; /* the last that the engine has sent; `document` only by api_ask_documents */
    struct buf out;
    bool keyed;      /* it has an Idempotency-Key, under which `kept` is stored: */
    struct buf kept; /* the answer without its unkept fields */
    bool replayed;
};

/* --- api_input.c --- */
/* Checks the path's part, the query and the body against the operation's shape. False: the call is refused. */
bool api_input_read(struct api_call *call, struct bytes path_part);
/* The fields of a checked input. One that was not given is null, empty, false, or the field's usual number. */
const struct jsontree_node *api_given(const struct api_call *call, const char *name);
struct bytes api_text(const struct api_call *call, const char *name);
bool api_flag(const struct api_call *call, const char *name);
uint64_t api_number(const struct api_call *call, const char *name); /* also of a word, a time or a cursor */
/* Writes the input as the members of the engine's request. */
void api_input_members(const struct api_call *call, struct json_out *json);

/* --- api_answer.c --- */
/* Answers with the fields of the operation's shape, taken from `told`, a JSON object with the engine's names. */
void api_answer(struct api_call *call, struct bytes told);
/* Opens the JSON object that ends `told` for further members. */
struct json_out api_told_reopen(struct buf *told);
void api_cursor_put(struct json_out *json, struct bytes place);
/* Refuse the call, with an id of node/refusals/ or as the engine did. They return false. */
#define api_refuse(call, status, ...) (refusal_set(api_refusal(call, status), __VA_ARGS__), false)
struct refusal *api_refusal(struct api_call *call, unsigned status);
bool api_failed(struct api_call *call, const struct link_end *end);

/* --- api_engine.c. False: the engine has refused, and so the call is refused --- */
bool api_ask(struct api_call *call, const struct link_question *question);
/* Appends the reply's documents to `told`, as JSON values. */
bool api_ask_documents(struct api_call *call, const struct link_question *question, struct json_out *told);
/* The same for the request that the operation's row names. */
bool api_ask_row(struct api_call *call, struct json_out *told);
/* The same, but `part` gets the reply's frames. */
bool api_ask_row_parts(struct api_call *call, link_part *part, void *context);
/* Carries the operation out, at most once for its Idempotency-Key. */
void api_run(struct api_call *call);

/* --- api_keys.c --- */
/* Calls `act` unless the key was used before, and otherwise repeats the answer or refuses. */
void api_once(struct api_call *call, const char *key, void (*act)(struct api_call *call));

#endif
