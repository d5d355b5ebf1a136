/* within: tests whether a value lies inside another: an address or network in a network, a name or URL below a domain. Pure. */
#ifndef NODE_WITHIN_H
#define NODE_WITHIN_H

#include "gossip/records/item.h"
#include "node/formats/text/arena.h"

/* Does the text ask for all that is inside something: a network, or "*.name" for the domain `name`? Every door reads it so. */
bool within_read(struct observable *out, struct bytes text, struct arena *arena) MUST_USE;

/* Is the text an address with a prefix length that does not exist, as in 192.0.2.0/33? To find nothing would look like an answer,
   so every door refuses it, with these words. */
bool within_mistyped(struct bytes text);
#define WITHIN_MISTYPED "a network has a prefix of at most 32 bits, or 128 in IPv6; for a URL, begin with http://"

/* True if the value is a network of more than one address. */
bool within_network(struct observable value);

/* Is `inner` equal to `outer`, or inside it? */
bool within(struct observable inner, struct observable outer);

/* True if the item has a value that equals `outer`, a network or domain, or lies inside it. */
bool within_item(const struct item *item, struct observable outer);

/* The same, for an item that a search for `outer` itself does not find. */
bool within_only(const struct item *item, struct observable outer);

/* Has the item a URL whose host is an address inside this network? */
bool within_url_host(const struct item *item, struct observable network);

/* Appends the text of a filter (node/formats/filter/filter.h) that passes every item with a value inside `outer`, and perhaps other
   items too. */
void within_filter(struct buf *out, struct observable outer);

#endif
