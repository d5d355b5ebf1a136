/* visibility: tracks the *terms*, the settings that decide which objects this node shows: the policy's exits, the markings that the
   policy understands, the pinned agencies, and the members removed from groups. When the terms become narrower, consumers hold
   objects that they may no longer have. When the terms become wider, the newly permitted objects are before the consumers' cursors
   and would never be delivered.

   Finding the affected objects would mean checking every object twice, so the node sets a *fence* instead: a number in the
   withdrawal list. A consumer is reset if its position is before the fence, its exit changed, and it has received anything: it must
   forget all objects and start over (fetch.h). A fence costs nothing until a consumer fetches, survives restarts, and also works
   for consumers that return months later. (consumers.h handles changes to a consumer's own token, key or subscription.)

   Pinning a partner or joining a group usually changes nothing for consumers, because the objects arrive afterwards. So a fence is
   set only if objects were waiting: objects of an unpinned agency that others passed on, objects for a group that this node did not
   know yet, and everything of an agency that was pinned before or a group that this agency belonged to before.

   Meta keys, which change in one batch:
     "gone-terms": the terms when consumers were last notified.
     "gone-fences": the newest fence of each exit.
     "gone-awaited": ids of the agencies and groups for which objects are waiting. */
#ifndef NODE_VISIBILITY_H
#define NODE_VISIBILITY_H

#include "crypto/hash.h"
#include "gossip/policy/policy_facts.h"
#include "gossip/codec/schema.h"
#include "node/store/store.h"

struct engine;

#define VISIBILITY_EXIT_BYTES  4
#define VISIBILITY_GROUP_BYTES (HASH_BYTES + 1 + 4 + 8)

struct visibility {
    /* the policy's settings for each exit, VISIBILITY_EXIT_BYTES each: whether it is closed, whether it is public, its highest TLP
       label and its highest PAP label */
    struct bytes exits;
    uint8_t rest[HASH_BYTES]; /* hash of the policy settings that apply to all output channels */
    struct bytes agencies;    /* ids of the pinned agencies, sorted and concatenated */
    /* for each known group, VISIBILITY_GROUP_BYTES with: the group's id, whether this agency is a member, the number of removals
       from the group, and the time of the last removal */
    struct bytes groups;
};

/* Loads the saved settings that decide which objects are shown. Called by tombstones_load. */
enum err visibility_load(struct engine *engine);
/* Checks once a second whether the settings that decide which objects are shown have changed. */
void visibility_pump(struct engine *engine);
/* The same check, before a consumer is served: terms that last less than a second would otherwise set no fence. False: they have
   changed, so ask again in a later turn. */
bool visibility_settle(struct engine *engine);

/* Records that a stored object stays hidden until the agency with this `id` is pinned, or the group with this `id` is known.
   `batch`: the one that stores the object. */
void visibility_await(struct engine *engine, struct store_batch *batch, const uint8_t id[static HASH_BYTES]);
/* Called when an object with these markings is stored. If the object belongs to a group that is not known here yet, or of which
   this agency was never a member, records that objects are waiting for that group. */
void visibility_arrived(struct engine *engine, struct store_batch *batch, struct bytes marks);

/* Hashes the policy settings that apply to all output channels: the markings that the policy understands, and this agency's
   accreditations. */
void visibility_rest(uint8_t out[static HASH_BYTES], const struct policy_settings *policy);

/* The schemas with which the settings that decide which objects are shown (struct visibility) are saved in the store; exported for
   tests. */
const struct schema *visibility_schema(void), *visibility_exit_schema(void);
void visibility_exits(struct buf *out, const struct policy_exit_limits exits[static POLICY_EXIT_END]);
/* Parses the saved settings that decide which objects are shown; `out` points into `value`. ERR_FORMAT: `value` is malformed. */
enum err visibility_read(struct visibility *out, struct bytes value);
/* Compares two states of the settings that decide which objects are shown. Bit n of the result is set if exit n (enum policy_exit)
   may have shown objects that it must now hide, or may now show objects that it hid. Ignores changes of groups, and objects that
   were hidden until their author was pinned. */
unsigned visibility_changed(const struct visibility *before, const struct visibility *now);

#endif
