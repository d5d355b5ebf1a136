/* stopped_change: records who changes tokens, clients or pins while the node is stopped (node/access/changed_by.h). */
#ifndef NODE_STOPPED_CHANGE_H
#define NODE_STOPPED_CHANGE_H

#include "node/access/access_files.h"
#include "node/cmd/cli/command.h"

/* Records which user changed an access file. The change is saved already, so a failure only gives a warning. */
void stopped_change_note(const struct invocation *invocation, enum access_file kind);

#endif
