#include "tests/unit/support/fixture_engine.h"

#include "node/engine/modules.h"

#include <assert.h>
#include <string.h>

#define CLIENTS 2

void fixture_engine(struct engine *engine) {
    fixture_engine_end(engine);
    memset(engine, 0, sizeof *engine);
    enum err err = modules_new(engine, engine_modules());
    assert(err == OK);
    (void)err;
    for (size_t i = 0; i < CLIENTS; i++) fixture_client(&engine->clients[i]);
}

void fixture_engine_end(struct engine *engine) {
    for (size_t i = 0; i < CLIENTS; i++) fixture_client_end(&engine->clients[i]);
    modules_end(engine, engine_modules());
}

void fixture_client(struct client *client) {
    enum err err = modules_client_new(engine_modules(), client);
    assert(err == OK);
    (void)err;
}

void fixture_client_end(struct client *client) { modules_client_end(engine_modules(), client); }
