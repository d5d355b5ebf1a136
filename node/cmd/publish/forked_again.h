/* forked_again: `comity publish --again-forked` publishes again the objects that this node wrote after a fork of its earlier log,
   which partners did not accept (node/engine/sharing/delivery/forked.h). `comity lint --again-forked` only lists them. */
#ifndef NODE_FORKED_AGAIN_H
#define NODE_FORKED_AGAIN_H

#include "node/cmd/cli/command.h"

enum outcome forked_again(const struct invocation *invocation, bool publish);

#endif
