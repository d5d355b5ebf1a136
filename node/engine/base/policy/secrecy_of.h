/* secrecy_of: the access restrictions (struct secrecy, node/control/secrecy.h) that data derived from an item or message inherits,
   and the one rule that decides who sees such data. For stored objects see object_secrecy in
   node/engine/holdings/objects/object.h. */
#ifndef NODE_SECRECY_OF_H
#define NODE_SECRECY_OF_H

#include "gossip/records/item.h"
#include "gossip/statements/permit.h"
#include "node/control/secrecy.h"
#include "node/engine/base/runtime/principal.h"

struct engine;

/* Returns the access restrictions of an object or statement by this author. For an object that a reader re-shared, they are those
   of the original object. `grant`: the author's permission under which the object was re-shared to this agency; null: none. Reads
   no page of the store. */
struct secrecy secrecy_of_item(struct engine *engine, const struct item *item, const uint8_t author[static AGENCY_ID_BYTES],
                               const struct permit *grant);
/* Only those that come from the item's label and marks, and not from its type. */
struct secrecy secrecy_of_marks(struct engine *engine, const struct item *item, const uint8_t author[static AGENCY_ID_BYTES]);

/* May the principal see data derived from a source with these restrictions? The policy for hooks applies to a hook, and the policy
   for the console to everybody else. */
bool secrecy_shown(const struct engine *engine, const struct principal *principal, const struct secrecy *source);

/* Does the item have one of these labels (bits of enum tlp), and is its group in `scope`? */
bool item_within(const struct item *item, unsigned labels, const struct scope *scope);

/* GETS_HIDDEN if the group with this id hides its members, else 0. The id may be empty. */
unsigned secrecy_group_kinds(const struct engine *engine, struct bytes group);
/* The kinds of the source that the principal was not given, as bits of enum gets. */
unsigned secrecy_withheld(const struct engine *engine, const struct principal *principal, const struct secrecy *source);

#endif
