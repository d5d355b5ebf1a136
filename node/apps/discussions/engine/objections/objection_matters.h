/* objection_matters: one matter for each own publication that has open objections. Their states take pages to read, and matters
   are asked for often, so the open ones are kept in memory until something that they depend on changes. */
#ifndef NODE_OBJECTION_MATTERS_H
#define NODE_OBJECTION_MATTERS_H

#include "node/engine/base/ownlog/inflight.h"
#include "node/engine/base/runtime/module.h"
#include "node/engine/base/runtime/state.h"

struct open_objections {
    struct buf list;         /* struct open_objection, by publication */
    struct inflight objects; /* the marks of the ids of all that was objected to, whether or not that is open */
    uint64_t digest;         /* objections_digest when the list was made */
    uint64_t changed_ms;     /* monotonic time of the last change. The store may not show it at once */
    uint64_t until_ms;       /* monotonic time at which it is made anew in any case: profiles and the policy may have changed */
};
MODULE_STATE(open_objections);

void open_objections_free(struct engine *engine);
void open_objections_arrived(struct engine *engine, struct store_batch *batch, const struct arrived *object);
void open_objections_withdrawn(struct engine *engine, struct store_batch *batch, const struct withdrawn *object);
void objection_matters(struct engine *engine, const struct matter_visitor *visitor);

#endif
