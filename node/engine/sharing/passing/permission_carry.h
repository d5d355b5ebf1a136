/* permission_carry: a permission names its version by a hash that belongs to one block. Say A permits B to pass x on, and then
   recalls y of the same block. The rest of the block is sealed again, so x has a hash that no permission names.

   So the node that gave a permission gives it again for the new hash, with the same terms. The old one stays, for the shares that
   were made under it. PROTOCOL.md 5.10 */
#ifndef NODE_PERMISSION_CARRY_H
#define NODE_PERMISSION_CARRY_H

#include "node/engine/base/runtime/module.h"
#include "node/engine/base/runtime/state.h"

struct permission_carry {
    struct buf blocks; /* struct item_place: the replacements whose items' permissions are yet to be given again */
    uint64_t due_ms;   /* monotonic */
    unsigned tries;
};
MODULE_STATE(permission_carry);

void permission_carry_recalled(struct engine *engine, struct store_batch *batch, const uint8_t *node_id,
                               const struct recall *recall);
void permission_carry_work(struct engine *engine);
void permission_carry_free(struct engine *engine);

#endif
