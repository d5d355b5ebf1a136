/* carriage: how a block travels. The policy says which items only their readers may hold (policy_carriage), and those go `direct`.
   Any other block may go `relay`, to every partner. It goes `direct` instead, and the author's carriers keep it for late readers
   (sharing/carriers/), if it is large and for few, or if the policy lists the carriers. PROTOCOL.md 5.4 */
#ifndef NODE_CARRIAGE_H
#define NODE_CARRIAGE_H

#include "gossip/core/audience.h"

struct engine;
struct group_known;
struct ledger_basis;

/* Above so many readers, an epoch's slots go into a payload, and carriers keep a block without waiting to hear who lacks it. */
#define CARRIAGE_READERS_FEW EPOCH_SLOTS_MIN

/* Does a statement of this type travel as objects do? It does if it discloses something, or says what an agency has seen. */
bool carriage_like_object(struct bytes type, const struct ledger_basis *cause);
/* Is a block with objects that could go `relay` to go through carriers instead? */
bool carriage_by_carriers(const struct engine *engine, const struct audience *audience, size_t payload_bytes);
/* Did this own block go so? */
bool carriage_was_by_carriers(struct engine *engine, uint64_t seq);
/* Is it a group that runs, whose members are known and are pinned by following it? */
bool carriage_community(const struct engine *engine, const struct group_known *known);

/* Marks the readers whose slots go into a payload, which expires. Returns whether there are any. */
bool carriage_slots_apart(const struct engine *engine, struct audience *audience);

#endif
