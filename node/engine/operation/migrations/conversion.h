/* conversion: what a node says and decides after its store was converted from an earlier format (ROW_CONVERTED). */
#ifndef NODE_CONVERSION_H
#define NODE_CONVERSION_H

#include "crypto/bytes.h"

struct engine;

/* Call it at each start, before the web process is told the tokens. */
enum err conversion_load(struct engine *engine);

#endif
