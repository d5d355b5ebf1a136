/* askers: connections to a node on which requests run with the rights of a console user, a token, a live client or a hook, and the
   answers as text. */
#ifndef TESTS_ASKERS_H
#define TESTS_ASKERS_H

#include "node/access/tokens.h"
#include "node/control/frame.h"
#include "node/engine/base/runtime/principal.h"
#include "tests/world/world.h"

struct asker {
    struct world *world;
    struct channel channel;
    struct principal principal;
    uint8_t proof[TOKEN_PROOF_BYTES]; /* of a user or token */
    enum err err;                     /* how the last request ended */
};

/* Connects as this console user. The engine derives the rights from the node's files, as it does for the web process. The
   session has just shown its second factor. */
void asker_of_user(struct asker *out, struct world *world, size_t node, const char *name);
void asker_of_token(struct asker *out, struct world *world, size_t node, const char *name);
/* Connects as this token does in an operation of /api/v1. */
void asker_of_api(struct asker *out, struct world *world, size_t node, const char *name);
void asker_of_guest(struct asker *out, struct world *world, size_t node, const char *name);
/* Connects with the given rights directly, for roles whose process the simulation does not run. */
void asker_of_principal(struct asker *out, struct world *world, size_t node, const struct principal *principal);
/* Shows the proof again, as the web process does before each request. */
void asker_prove(struct asker *asker);
void asker_close(struct asker *asker);

#define ASKER_PERIOD_MS (10 * MINUTE)

/* Appends all frames of the answer to `out` as one line of text, and returns false if it ends in an error. What differs between two
   runs of one story is left out: the cursors of objects, the node's own numbers of matters, random ids, and times within a
   period. */
bool asker_ask(struct asker *asker, enum frame_type type, struct bytes body, struct buf *out);
/* Like asker_ask, with a record as the request's body. Returns the answer's text, valid until the next call. */
const char *asker_text(struct asker *asker, enum frame_type type, const struct schema *schema, const void *record);

/* Makes a request by its name and a JSON body, as the console's pages do. Returns the engine's error; asker_said() then has the
   answer's text. */
enum err asker_do(struct asker *asker, const char *request, const char *json, ...) __attribute__((format(printf, 3, 4)));
const char *asker_said(void);
/* The same for a request that must succeed. Returns the last document of its answer, valid until the next call. */
struct bytes asker_document(struct asker *asker, const char *request, const char *json);
/* The `place` behind which the last list goes on. The answer's text leaves it out, like any random id. */
const char *asker_place(void);

#endif
