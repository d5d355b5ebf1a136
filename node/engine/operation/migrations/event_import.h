/* event_import: earlier releases remembered MISP events at each node alone. This moves that into the agency's memory. */
#ifndef NODE_EVENT_IMPORT_H
#define NODE_EVENT_IMPORT_H

#include "node/engine/sharing/publish/event_memory.h"

enum err event_import(struct engine *engine);

#endif
