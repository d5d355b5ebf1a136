/* within: what lies inside a value: the addresses and networks of a network, and the names and URLs below a domain. The index has
   keyed hashes only, so whoever asks for these reads all objects, through a filter. Pure. */
#ifndef NODE_WITHIN_H
#define NODE_WITHIN_H

#include "gossip/records/item.h"

/* Is it a network of more than one address? */
bool within_network(struct observable value);

/* Is `inner` equal to `outer`, or inside it? */
bool within(struct observable inner, struct observable outer);

/* Has the item such a value? */
bool within_item(const struct item *item, struct observable outer);

/* Has the item a URL whose host is an address inside this network? */
bool within_url_host(const struct item *item, struct observable network);

/* Appends a filter (node/formats/filter/filter.h) that passes at least those items. */
void within_filter(struct buf *out, struct observable outer);

#endif
