/* awaited: remembers what a sibling has yet to recall. Say a user at A2 recalls a report that A1 has published. It is gone at A2
   at once, but only A1 can write the RECALL entry, and readers keep the report until then. If A1 is revoked first, A2 recalls it
   in A1's place (lost_recall.h).

   Meta key "secret/awaited/NUMBER": a struct awaited_item. */
#ifndef NODE_AWAITED_H
#define NODE_AWAITED_H

#include "node/control/secrecy.h"
#include "node/engine/holdings/objects/stored.h"
#include "node/engine/holdings/objects/recall_text.h"
#include "node/engine/base/runtime/module.h"
#include "node/engine/base/runtime/state.h"
#include "node/engine/base/memory/copied.h"

struct awaited_item {
    uint8_t node_id[NODE_ID_BYTES];
    uint64_t seq;
    uint32_t index;
    uint64_t id_mark;
    uint64_t since_ms, expires_ms; /* no recall is needed once the object has expired */
    enum recall_cause cause;
    struct secrecy source;
    struct bytes reason; /* empty in memory */
};
SCHEMA_FOR(awaited_item);

struct awaited {
    struct awaited_row {
        uint64_t number;
        struct awaited_item item;
    } * rows;
    size_t count, capacity;
    uint64_t next;
    uint64_t look_ms; /* when the rows are next compared with the nodes' recalls */
};
MODULE_STATE(awaited);

enum err awaited_load(struct engine *engine);
void awaited_free(struct engine *engine);
void awaited_add(struct engine *engine, struct store_batch *batch, const struct item_place *place, const struct item *object,
                 enum recall_cause cause, struct bytes reason);
struct awaited_end {
    enum recall_cause cause;
    struct bytes reason;
    bool left; /* it has left its list. A node tells its readers so without a recall (left.h), and is awaited while unlinked */
};
/* Call for each stored version that ends. Other nodes' copies of it are not stored here, and are awaited like their other items. */
enum err awaited_copies(struct engine *engine, struct store_batch *batch, struct stored_versions stored,
                        const struct stored_version *version, struct awaited_end end);
void awaited_recalled(struct engine *engine, struct store_batch *batch, const uint8_t *node_id, const struct recall *recall);
/* Has that node, which may be this one, yet to recall an item that has ended here? */
bool awaited_from(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES]);
/* Has the sibling yet to recall an item of this block, such as the copy of an ended one? True also if that cannot be read. */
bool awaited_in(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq);
/* Does a recall wait for a node that has no link to this one? */
bool awaited_unlinked(const struct engine *engine);
void awaited_work(struct engine *engine);
void awaited_matters(struct engine *engine, const struct matter_visitor *visitor);

#endif
