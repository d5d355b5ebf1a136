/* bonds: what binds the agency by its word to others, as grants (origins.h): it has signed or ended an agreement, has made or
   joined a group, or has linked a group. The origin is the node that first said so.

   A thief at A2 signs an agreement with C, and makes a group with C. Such words cannot be unsaid, and an honest operator may have
   said them. So when A2 is revoked as stolen, they stand but count for nothing here (policy/suspended.h): nothing goes to C under
   the agreement, or to the group, until a person confirms or ends each. An agreement that A2 has ended stops the sharing too,
   because its end lifts its limits. A link goes back to the agency's earlier one. */
#ifndef NODE_BONDS_H
#define NODE_BONDS_H

#include "node/engine/sharing/siblings/origins.h"

#define AGREEMENT_BOND_KEY_BYTES (HASH_BYTES + 1) /* the id and an enum agreement_word; a group's key is its id */
#define BOND_COMMAND_BYTES       120

struct arrived;

struct bonds {
    size_t groups_over; /* at the last look */
};
MODULE_STATE(bonds);

void bonds_arrived(struct engine *engine, struct store_batch *batch, const struct arrived *object);
void bonds_work(struct engine *engine);

/* Merge a sibling's record, which may bring a bond before its statement does. `origin` may be null. */
enum err bonds_agreement_take(struct engine *engine, struct store_batch *batch, struct bytes value, const struct origin *origin);
enum err bonds_group_take(struct engine *engine, struct store_batch *batch, struct bytes value, const struct origin *origin);

/* Does this node know that the agreement, or the place in the group, is over? False for other kinds of grants. */
bool bond_ended(const struct engine *engine, uint64_t kind, struct bytes key);
/* The command by which a person refuses a suspended ACCESS_AGREEMENT or ACCESS_GROUP. */
void bond_refusing(char out[static BOND_COMMAND_BYTES], const struct engine *engine, uint64_t kind, struct bytes key);

/* For grant_kinds.c. */
void agreement_bond_name(char out[static ORIGIN_NAME_BYTES], const struct engine *engine, struct bytes key);
enum err agreement_bond_state(struct buf *out, const struct engine *engine, struct bytes key);
enum err group_bond_state(struct buf *out, const struct engine *engine, struct bytes key);
void link_bond_take_back(struct buf *out, const struct grant_change *change, struct bytes now);
enum err link_bond_state(struct buf *out, const struct engine *engine, struct bytes key);
enum err link_bond_impose(struct engine *engine, struct bytes key, struct bytes state, const char *by);

#endif
