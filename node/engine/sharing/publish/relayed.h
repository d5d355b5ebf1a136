/* relayed: what the server of a fetched list may say through this node.

   Agency a passes a public feed on to b. Every object of it bears a's name, so b would take a benign indicator for a's verdict, and
   an alert for a's alert. So would a's own nodes, and those of earlier releases cannot be taught otherwise. Therefore a's node
   takes only what reports values or gives context, and leaves all else out. */
#ifndef NODE_RELAYED_H
#define NODE_RELAYED_H

#include "gossip/records/item.h"

#define RELAYED_RULE "list.authority"

/* Why the item is left out; null: it is not. `own_author`: the list is kept for this agency alone (node/engine/base/policy/kept.h).
   It is its own author then, so its benign and revoked indicators cancel only its own reports. `made_here`: the node has
   made the item from a value, a row or a MISP attribute, so a correction in it is this agency's. */
const char *relayed_left_out(const struct item *item, bool own_author, bool made_here);

#endif
