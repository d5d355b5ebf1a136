/* status_tools: the lines of `comity status` about blocking, the tools that read from this node, and the lists that it fetches.
   Pure. */
#ifndef NODE_STATUS_TOOLS_H
#define NODE_STATUS_TOOLS_H

#include "crypto/bytes.h"

/* `document`: the status, with the reply to FRAME_ASK_TOOLS if the node knows that request. `all`: no tool is left out. */
void status_tools(struct buf *out, struct bytes document, bool all);

#endif
