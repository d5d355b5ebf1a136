/* export_withdrawn: tells an export of MISP events what was withdrawn in the last month. */
#ifndef NODE_CMD_EXPORT_WITHDRAWN_H
#define NODE_CMD_EXPORT_WITHDRAWN_H

#include "node/cmd/cli/client.h"
#include "node/export/export_misp.h"

/* Asks the node, behind all objects and before the export's end. */
enum outcome export_withdrawn(struct export *work, struct client *client, enum policy_exit exit) MUST_USE;

#endif
