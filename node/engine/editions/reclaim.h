/* reclaim: a restored node gets back the blocks that the lost one wrote since the backup, but not which list each belongs to. No
   edition would ever end their objects. The id of a plain value tells its list (recall/relatives.h). */
#ifndef NODE_RECLAIM_H
#define NODE_RECLAIM_H

#include "gossip/records/list_id.h"

struct engine;

/* Records the list's blocks among them. Does nothing unless this node was restored in the last 75 days. */
enum err reclaim_blocks(struct engine *engine, struct list_id list) MUST_USE;

#endif
