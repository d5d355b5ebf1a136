/* additions: what an author adds to a publication later belongs to it at both ends. Say A has sent a report with three domains,
   and accepts B's proposal of a fourth. A's register has the fourth as a part. B has no such register, and gets it in another
   block, weeks later.

   So an *addition* names an object of its publication in `x_comity_part_of`. Its *home* at a recipient is the first version of that
   object which is stored there, and sorting.h lists it in the row of its home. An addition without a home stays where it arrived.
   PROTOCOL.md 5.11. A correction counts as an addition that names its own id, so it takes the place of what it corrects.

   Meta keys "addition/MARK/CURSOR", without a value: the item at the cursor names the id with this mark. */
#ifndef NODE_ADDITIONS_H
#define NODE_ADDITIONS_H

#include "node/base/hashtable.h"
#include "node/engine/holdings/objects/register.h"
#include "node/engine/base/runtime/module.h"

struct object_view;
struct sight;

/* --- at the author --- */

/* Encodes `item` as an addition to the publication of `subject`, and appends its struct part to `parts`. */
enum err addition_make(struct engine *engine, const struct item *item, const struct item *subject, struct buf *out,
                       struct buf *parts);
/* Enters the parts in every publication that has the subject, so that a recall of the whole takes them too. Needs register_open. */
void additions_register(struct engine *engine, struct bytes subject_id, const struct part *parts, size_t count);

/* --- at a recipient --- */

void additions_arrived(struct engine *engine, struct store_batch *batch, const struct arrived *object);
void additions_withdrawn(struct engine *engine, struct store_batch *batch, const struct withdrawn *object);

/* The stored additions, for one request. Begins as zeros. */
struct additions {
    bool loaded;
    struct hashtable by_mark, cursors;
};
enum err additions_load(struct additions *additions, struct engine *engine); /* a second call does nothing */
void additions_free(struct additions *additions);
bool additions_have(const struct additions *additions, uint64_t cursor);

/* The cursor of the object's home, which the reader may see; 0: it has none but its own place. Views end, but not a walk's. */
uint64_t addition_home(const struct sight *sight, const struct object_view *view);
/* Visits the additions that the reader is shown, and whose home is this version. `home` is a walk's view. */
typedef void addition_visit(void *context, const struct object_view *view);
void additions_each(const struct additions *additions, const struct sight *sight, const struct object_view *home,
                    addition_visit *visit, void *context);

#endif
