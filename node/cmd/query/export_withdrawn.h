/* export_withdrawn: adds the objects that were withdrawn in the last month to an export of MISP events. */
#ifndef NODE_CMD_EXPORT_WITHDRAWN_H
#define NODE_CMD_EXPORT_WITHDRAWN_H

#include "node/cmd/cli/client.h"
#include "node/export/export_misp.h"

/* Adds the last month's withdrawals to an export of MISP events. Call after all objects were exported, and before the export is
   finished. */
enum outcome export_withdrawn(struct export *work, struct client *client, enum policy_exit exit) MUST_USE;

#endif
