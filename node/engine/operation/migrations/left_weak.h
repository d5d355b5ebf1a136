/* left_weak: the objects that release 0.7.0 has sent under too weak a label (kept_labels.h). A recall does not undo that, and only
   a person can tell the partner whose value it was. So one matter names them until it is acknowledged, and offers to recall those
   that still stand. The log has a line for each.

   ROW_LEFT_WEAK: for the cursor of each, its id. Values are read from the stored objects, so an erasure takes them too. */
#ifndef NODE_LEFT_WEAK_H
#define NODE_LEFT_WEAK_H

#include "node/base/hashtable.h"
#include "node/engine/holdings/objects/object.h"
#include "node/engine/base/runtime/module.h"
#include "node/engine/base/runtime/state.h"

#define LEFT_WEAK_NAMED 3

struct left_weak {
    struct hashtable objects; /* by a hash of their cursors */
    bool changed;             /* since the titles and `standing` were made */
    struct weak_name {
        char id[ITEM_ID_BYTES_MAX + 1], title[64];
    } named[LEFT_WEAK_NAMED]; /* the first ones */
    size_t named_count;
    char standing[ITEM_ID_BYTES_MAX + 1]; /* the id of one that is not recalled; "": there is none */
};
MODULE_STATE(left_weak);

enum err left_weak_load(struct engine *engine);
void left_weak_free(struct engine *engine);
void left_weak_work(struct engine *engine);
void left_weak_withdrawn(struct engine *engine, struct store_batch *batch, const struct withdrawn *object);
void left_weak_matters(struct engine *engine, const struct matter_visitor *visitor);

/* `readers`: the ids of the agencies that have it. */
void left_weak_add(struct engine *engine, struct store_batch *batch, const struct object_view *view, enum tlp needs,
                   struct bytes readers);

#endif
