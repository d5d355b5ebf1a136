/* drill: `comity backup --drill` does what a restore does, short of signing, in a temporary folder. It then reads all of the store
   with the backup's key. It needs no network and no root key, and changes neither the node nor the backup. */
#ifndef NODE_DRILL_H
#define NODE_DRILL_H

#include "node/cmd/cli/command.h"

enum outcome drill_run(const struct invocation *invocation);

#endif
