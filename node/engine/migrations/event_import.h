/* event_import: up to release 0.6.0 the command kept the memory of MISP events in DIR/misp-events. This moves it into the store. */
#ifndef NODE_EVENT_IMPORT_H
#define NODE_EVENT_IMPORT_H

#include "node/engine/publish/event_memory.h"

enum err event_import(struct engine *engine) MUST_USE;

#endif
