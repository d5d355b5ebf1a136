/* secrecy_of: the secrecy (node/control/secrecy.h) of items and messages, and the one rule that decides who sees derived data.
   node/engine/objects/object.h has the same for stored objects. */
#ifndef NODE_SECRECY_OF_H
#define NODE_SECRECY_OF_H

#include "gossip/records/item.h"
#include "gossip/statements/permit.h"
#include "node/control/secrecy.h"
#include "node/engine/runtime/principal.h"

struct engine;

/* Of an object or message by this author; an object that is being passed on has that of the original. `grant`: the author's
   permission under which it was passed on to this agency; null: none. Reads no page. */
struct secrecy secrecy_of_item(struct engine *engine, const struct item *item, const uint8_t author[static AGENCY_ID_BYTES],
                               const struct permit *grant);

/* May the principal see data that is derived from this source? A hook sees it by the hook exit, everybody else by the console. */
bool secrecy_shown(const struct engine *engine, const struct principal *principal, const struct secrecy *source);

/* Has the item one of these labels (bits of enum tlp), and is its group in scope? */
bool item_within(const struct item *item, unsigned labels, const struct scope *scope);

#endif
