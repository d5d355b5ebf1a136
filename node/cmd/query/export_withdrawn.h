/* export_withdrawn: gives an export of MISP events the withdrawals of the last month. */
#ifndef NODE_CMD_EXPORT_WITHDRAWN_H
#define NODE_CMD_EXPORT_WITHDRAWN_H

#include "node/cmd/cli/client.h"
#include "node/export/export_misp.h"

/* Call after all objects were exported, and before the export is finished. */
enum outcome export_withdrawn(struct export *work, struct client *client, enum policy_exit exit) MUST_USE;

#endif
