/* case_export_run: `comity case export`. The engine decides what goes, and makes the file (node/apps/casework/engine/export/). */
#ifndef NODE_CASE_EXPORT_RUN_H
#define NODE_CASE_EXPORT_RUN_H

#include "node/cmd/cli/command.h"

enum outcome case_export_run(const struct invocation *invocation);

/* Appends what an export would have: as a document {items}, and as a table. */
struct ask_case_export;
enum outcome case_export_preview(const struct invocation *invocation, const struct ask_case_export *ask, struct buf *document,
                                 struct buf *table) MUST_USE;

#endif
