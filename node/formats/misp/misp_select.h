/* misp_select: which events of a MISP server a list takes. An event is a node of a tree: a row of /events/index, or the member
   "Event" of /events/view. Pure. */
#ifndef NODE_MISP_SELECT_H
#define NODE_MISP_SELECT_H

#include "gossip/codec/schema.h"
#include "node/formats/json/jsontree.h"

struct misp_select {
    struct schema_list tags;          /* an event needs one of them, and none of those that begin with '!' */
    struct schema_list organisations; /* names or UUIDs, of which one must be the event's creator */
    uint64_t since_s;                 /* it must have changed since then */
};

enum misp_selected { MISP_SELECTED, MISP_FROM_MESH, MISP_OTHER_CREATOR, MISP_UNTAGGED, MISP_BARRED_TAG, MISP_TOO_OLD };

enum misp_selected misp_select_judge(const struct misp_select *select, const struct jsontree *tree, uint32_t event);
enum misp_selected misp_select_tags(struct schema_list tags, const struct jsontree *tree, uint32_t event); /* by these alone */

/* Does a tag exclude events? Then only the server can tell which are selected, for it shows no tag that is not exportable. */
bool misp_select_excludes(const struct misp_select *select);

/* Writes the body of POST /events/index for one page, from 1. `uuid` asks for one event, and may be null. The answer still has to
   be judged. */
void misp_select_request(struct buf *out, const struct misp_select *select, uint64_t page, uint64_t rows, const char *uuid);

/* A number that changes whenever an index's row shows that its event has. The timestamp alone does not: neither publishing nor a
   local tag raises it. */
uint64_t misp_select_version(const struct jsontree *tree, uint32_t row);

/* The higher, the fewer may read the event, by its label and distribution. */
unsigned misp_select_strictness(const struct jsontree *tree, uint32_t event);

/* The event's member as a number or flag, in any of MISP's spellings; 0 if it has none. */
uint64_t misp_select_number(const struct jsontree *tree, uint32_t event, const char *key);

/* Is the organisation with this name and UUID one that a node has written? */
bool misp_select_from_mesh(struct bytes name, struct bytes uuid);

#endif
