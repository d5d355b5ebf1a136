#include "node/engine/base/runtime/acting.h"

#include "node/control/bodies.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/engine/base/runtime/runtime.h"

const struct request *acting_without(const struct engine *engine, enum request_flags effect) {
    const struct request *request = acting_of(engine)->request;
    return request && !acting_of(engine)->later && (request->flags & effect) == 0 ? request : NULL;
}

void acting_undeclared(struct engine *engine, const struct request *request) {
    if (!request) return;
    undeclared_effects_of(engine)->count++;
    engine_notice(engine, "internal error: the request '%s' has an effect that it does not declare; please report this",
                  request->name);
}

enum err acting_refuse(struct engine *engine, enum err err) {
    struct client *client = acting_of(engine)->client;
    acting_of(engine)->refused = client != NULL;
    if (client) acting_client_of(client)->refusal = client->refusal;
    return err;
}

enum err acting_end(struct engine *engine, enum err err) {
    struct client *client = err != OK && acting_of(engine)->refused ? acting_of(engine)->client : NULL;
    *acting_of(engine) = (struct acting){0};
    return client ? server_refuse_with(client, ERR_DENIED, &acting_client_of(client)->refusal) : err;
}

enum err acting_destroys(struct engine *engine) {
    struct acting *acting = acting_of(engine);
    if (!acting->request || (acting->request->flags & REQUEST_DESTROYS)) return OK;
    if (!(acting->request->flags & REQUEST_MAY_DESTROY)) {
        acting_undeclared(engine, acting->request);
        return ERR_DENIED;
    }
    acting->held = acting->alone;
    return acting->held ? ERR_UNCONFIRMED : OK;
}

/* The server has written the grounds to the ledger, where they precede the rows of what is sent. */
enum err acting_ask_exception(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct bytes grounds = ((const struct ask_named *)frame->record)->name;
    size_t blanks = 0;
    (void)engine;
    while (blanks < grounds.size && grounds.data[blanks] <= ' ') blanks++;
    if (blanks == grounds.size || grounds.size >= REQUEST_ABOUT_BYTES)
        return server_refuse_as(client, ERR_RANGE, "exception.grounds", WITH(most, REQUEST_ABOUT_BYTES - 1));
    acting_client_of(client)->exception = true;
    return server_counts(client, frame->tag, NULL, 0);
}
