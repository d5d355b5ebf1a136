/* lapses: the tasks that may become overdue, and this agency's alerts about a record that a recipient lacks. Both are open
   matters. The list is made from the index (node/formats/stix/about.h), and anew when such an object has come or gone. */
#ifndef NODE_LAPSES_H
#define NODE_LAPSES_H

#include "crypto/bytes.h"
#include "node/engine/base/runtime/module.h"
#include "node/engine/base/runtime/state.h"

struct lapses {
    struct buf list; /* of struct lapse */
    bool fresh;      /* nothing has changed since the list was made */
    bool alerts;     /* this agency has alerts about records */
    uint64_t due_ms; /* monotonic time before which the list is not made again */
};
MODULE_STATE(lapses);

void lapses_free(struct engine *engine);
void lapses_work(struct engine *engine);
void lapses_arrived(struct engine *engine, struct store_batch *batch, const struct arrived *object);
void lapses_withdrawn(struct engine *engine, struct store_batch *batch, const struct withdrawn *object);
void lapses_matters(struct engine *engine, const struct matter_visitor *visitor);

#endif
