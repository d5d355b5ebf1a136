/* guest_objects: the stored objects of a guest (node/access/guests.h). It has those that were addressed to it
   (memory/guest_address.h). Of their versions the latest counts that it has, also if the agency has a later one for others. Whether
   the policy still lets it have one is asked whenever it reads (blocking/egress.c).

   What it has pushed stands in its kept list, and is counted here for its quota. */
#ifndef NODE_GUEST_OBJECTS_H
#define NODE_GUEST_OBJECTS_H

#include "node/base/spans.h"
#include "node/engine/base/memory/guest_address.h"
#include "node/engine/base/runtime/module.h"
#include "node/engine/holdings/objects/object.h"
#include "node/engine/holdings/objects/stored.h"

/* --- reading. None of these reads a page, unless it says so. --- */

/* Appends the marks of the guests to which the item was addressed, some perhaps twice. `place`: as the page here has it. */
void guests_at(struct engine *engine, struct item_place place, struct buf *marks);
/* The same for any of the items that `map` has of a block in which they were first published. */
void guests_of_block(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq, struct bytes map,
                     struct buf *marks);
bool guest_has(struct engine *engine, const uint8_t *guest, struct item_place place);
/* Of the author's shown versions, the one that counts at the guest. Null: it has none. */
const struct stored_version *guest_version(struct engine *engine, const uint8_t *guest, struct stored_versions stored,
                                           const uint8_t author[static AGENCY_ID_BYTES]);
/* Does another version count there? Reads other pages. */
bool guest_superseded(struct engine *engine, const uint8_t *guest, const struct object_view *view);
/* For a walk's `skip`: passes over some pages in which the guest has nothing. */
uint64_t guest_skip(struct engine *engine, const uint8_t *guest, uint64_t cursor);

/* --- addressing what is stored already --- */

/* Does the guest lack the own version at this cursor? Reads other pages. */
bool guest_lacks(struct engine *engine, const uint8_t *guest, struct bytes id, uint64_t cursor);
enum err guest_give(struct engine *engine, struct store_batch *batch, const uint8_t *guest, const struct span *runs, size_t count);

/* A share goes to all its readers or to none, and a fact counts at once. So guests' shares wait here until the act is decided. */
struct guest_shares {
    struct buf notes; /* struct owed_note */
};
MODULE_STATE(guest_shares);
void guest_share_note(struct engine *engine, const uint8_t guest[static AGENCY_ID_BYTES], uint64_t cursor);
/* A null batch drops them. */
enum err guest_shares_end(struct engine *engine, struct store_batch *batch);
void guest_shares_free(struct engine *engine);

/* --- what guests have pushed --- */

uint64_t guest_stored_bytes(struct engine *engine, const uint8_t *guest);

void guest_objects_arrived(struct engine *engine, struct store_batch *batch, const struct arrived *object);
void guest_objects_withdrawn(struct engine *engine, struct store_batch *batch, const struct withdrawn *object);

#endif
