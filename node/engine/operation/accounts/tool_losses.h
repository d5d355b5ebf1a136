/* tool_losses: what the tools from before an upgrade (node/engine/base/policy/earlier_tools.h) no longer get. Nobody reads what a
   package prints, so one urgent matter names them, and `comity token losses` lists each with the way to give it back. A tool leaves
   the list when an operator gives it anything by name. */
#ifndef NODE_TOOL_LOSSES_H
#define NODE_TOOL_LOSSES_H

#include "node/control/matter.h"

struct engine;

void tool_losses_matters(struct engine *engine, const struct matter_visitor *visitor);

#endif
