/* case_export: a case for a prosecutor. The command line, the console and the API make the same request, and the engine decides
   what goes: exhibit_finding.h lists the exhibits, protection.h judges them, and case_files.h writes the file.

   A preview and its export are two requests, and the case may change between them. So a preview has a *mark*, a hash of all that
   would go, and an export with a mark that no longer fits is refused. */
#ifndef NODE_CASE_EXPORT_H
#define NODE_CASE_EXPORT_H

#include "node/engine/base/runtime/state.h"

#include <stdint.h>

struct client;
struct engine;

struct case_export_asked {
    struct case_export *work;
};
CLIENT_STATE(case_export_asked);
void case_export_left(struct engine *engine, struct client *client);

/* The key process has answered. Null: it has refused. */
void case_export_signed(struct engine *engine, uint64_t ticket, const uint8_t *signature);

#endif
