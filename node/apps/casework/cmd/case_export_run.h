/* case_export_run: `comity case export`. The engine decides what goes, and makes the file (node/apps/casework/engine/export/). */
#ifndef NODE_CASE_EXPORT_RUN_H
#define NODE_CASE_EXPORT_RUN_H

#include "node/cmd/cli/command.h"

enum outcome case_export_run(const struct invocation *invocation);

#endif
