/* engine_confine: all that the engine may change in the node's directory. SECURITY.md has the same list for operators. */
#ifndef NODE_ENGINE_CONFINE_H
#define NODE_ENGINE_CONFINE_H

#include "crypto/err.h"

/* Makes the folders that the engine writes, starts its scribe (node/process/scribe.h), and enters the sandbox. `dir` is borrowed
   until scribe_stop. */
enum err engine_confine(const char *dir, char why[static 256]);

#endif
