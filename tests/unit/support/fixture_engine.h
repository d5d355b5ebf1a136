/* fixture_engine: an engine that does not run, for tests of one part: all zeros, with the state of each module. */
#ifndef TEST_FIXTURE_ENGINE_H
#define TEST_FIXTURE_ENGINE_H

#include "node/engine/base/runtime/runtime.h"

void fixture_engine(struct engine *engine); /* resets the engine if called again; its first two clients can be used */
void fixture_engine_end(struct engine *engine);
void fixture_client(struct client *client); /* sets up a client that belongs to no engine */
void fixture_client_end(struct client *client);

#endif
