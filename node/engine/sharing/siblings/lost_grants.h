/* lost_grants: rights that a restored node reads of in the logs of nodes that are gone. A node without siblings writes no changes
   into its log, so the log may have a grant and not its removal. The restored node therefore takes a right only from a living
   sibling, and only once one has answered. Which nodes live is not known while it reads, so it sets aside what comes from those
   without a link until it has caught up. */
#ifndef NODE_LOST_GRANTS_H
#define NODE_LOST_GRANTS_H

#include "node/engine/sharing/siblings/origins.h"

/* Call before a change from another node's log is taken. True: do not take it. `kind` and `value` are its common record
   (common_records.h). */
bool lost_grant_refuse(struct engine *engine, struct store_batch *batch, unsigned kind, struct bytes value,
                       const struct grant_change *change, const struct origin *origin);
/* Call when the node has caught up. A grant that a sibling has brought gets its true origin; the ledger names the others.
   What their changes narrow is applied. */
void lost_grants_settle(struct engine *engine);

#endif
