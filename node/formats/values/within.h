/* within: tests whether one value lies inside another: an address or network in a network, or a name or URL below a domain. The
   store's index has only keyed hashes and cannot answer this, so such a search reads all objects through a filter. Pure. */
#ifndef NODE_WITHIN_H
#define NODE_WITHIN_H

#include "gossip/records/item.h"

/* True if the value is a network of more than one address. */
bool within_network(struct observable value);

/* Is `inner` equal to `outer`, or inside it? */
bool within(struct observable inner, struct observable outer);

/* True if the item has a value that equals `outer`, a network or domain, or lies inside it. */
bool within_item(const struct item *item, struct observable outer);

/* Has the item a URL whose host is an address inside this network? */
bool within_url_host(const struct item *item, struct observable network);

/* Appends the text of a filter (node/formats/filter/filter.h) that passes every item with a value inside `outer`, and perhaps other
   items too. */
void within_filter(struct buf *out, struct observable outer);

#endif
