/* reclaim: a lost node's last blocks come back from partners, but the facts of their lists may be lost with it. No edition could
   replace or end their objects. Most blocks name their list when they arrive (objects/list_note.h). This file finds the others:
   a copy belongs to the list of its original, and in the blocks of earlier releases the id of a plain value tells its list
   (recall/ends/relatives.h). */
#ifndef NODE_RECLAIM_H
#define NODE_RECLAIM_H

#include "gossip/records/list_id.h"

struct engine;

/* Records the list's blocks among them. Call before an edition's objects are judged, and before the missing ones end. */
enum err reclaim_blocks(struct engine *engine, struct list_id list);

#endif
