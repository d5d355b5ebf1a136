/* kept: objects that this agency stores for its own nodes alone (`--to self`). They stand in its logs, but their author is the
   list that their mark names. So they are judged like a partner's, and are no versions of the agency's own objects. */
#ifndef NODE_KEPT_H
#define NODE_KEPT_H

#include "gossip/records/item.h"
#include "gossip/records/list_id.h"
#include "node/store/store.h"

struct engine;

/* The list that the item's mark names; zeros: none. */
struct list_id kept_list(const struct item *item);
/* The author of an item that this agency writes. */
void kept_author(uint8_t out[static AGENCY_ID_BYTES], const struct engine *engine, const struct item *item);
/* Turns the head of a page into that of one of its items: if this agency keeps the item, its list stands as the agency. */
void kept_head(const struct engine *engine, struct page_head *head, const struct item *item);
/* The encoded item with the mark of a kept list, in `scratch`; `encoded` itself for any other list. Empty: out of memory. */
struct bytes kept_mark(struct list_id list, struct bytes encoded, struct buf *scratch);

#endif
