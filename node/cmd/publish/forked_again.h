/* forked_again: `comity publish --again-forked`, and `comity lint --again-forked`, which only lists: the objects after the fork in
   an earlier log of this node (node/engine/publish/forked.h). */
#ifndef NODE_FORKED_AGAIN_H
#define NODE_FORKED_AGAIN_H

#include "node/cmd/cli/command.h"

enum outcome forked_again(const struct invocation *invocation, bool publish);

#endif
