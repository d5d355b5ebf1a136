/* taxii_recalls: TAXII has no withdrawals, so a client that polls would keep a recalled indicator for ever. It gets a further
   version of the object instead, which is revoked and has nothing of the content. Its date of addition is that of the withdrawal
   (tombstone_added_us), so it takes its place among the objects, and a client needs no position of its own for it. */
#ifndef NODE_TAXII_RECALLS_H
#define NODE_TAXII_RECALLS_H

#include "node/web/taxii_page.h"

/* Is this a poll for current versions, at a node that has ever withdrawn anything? */
bool taxii_recalls_wanted(struct web *web, const struct taxii_filter *filter);
/* Fills a page with the recalls since filter->shown_us: one more than the limit, if there are so many. Call it before the objects
   are read, so that no earlier object can be missing among those. Returns the errors of web_page. */
enum err taxii_recalls_find(struct taxii_page *out, struct web *web, const struct taxii_filter *filter, unsigned labels);
/* Merges them into a page of objects, in the order of their dates. If that fills the page, its last objects are dropped, and *end
   moves back. */
void taxii_recalls_merge(struct taxii_page *page, const struct taxii_page *recalls, size_t limit, struct told_page_end *end);

#endif
