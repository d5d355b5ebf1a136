/* origin: finds out which agency owns an object that a client publishes. Another agency's object may not be published as this
   agency's own (the rule publish.foreign). `comity share` passes it on, with its author's proof and, if the label requires it, its
   author's permission. */
#ifndef NODE_ORIGIN_H
#define NODE_ORIGIN_H

#include "gossip/records/item.h"

struct engine;
struct publication;

#define ORIGIN_RULE         "publish.foreign"
#define ORIGIN_REASON_BYTES 512

/* Does the item belong to another agency, as far as this node knows? `cursors`: the index entries for the item's id. `flags`:
   CONTROL_ITEM_ bits.

   An object belongs to another agency if that agency's text of it is stored here and arrived before this agency published it. Cyber
   observables, definitions of markings and extensions, and objects of the catalogues that the policy file names belong to nobody.
   Objects that name one of this agency's identities as their creator belong to this agency. Several agencies can derive the same
   name-based id (UUID version 5), so such an object belongs to the other agency only if the creator or the modification time
   matches too. A table row that `comity export` wrote names the object that its value came from, and belongs to that object's
   agency. */
bool origin_refuses(struct engine *engine, const struct publication *publication, const struct item *item, unsigned flags,
                    const uint64_t *cursors, size_t count, char reason[static ORIGIN_REASON_BYTES]);

/* Does a permission of the author for passing this object on to `reader` hold now? */
bool origin_permits(const struct engine *engine, const uint8_t *author, struct bytes id, const uint8_t *reader);

/* Does the item name a creator that is not this agency, by its name or by `own_identities` of the policy? Reads no page. */
bool origin_names_another(const struct engine *engine, const struct item *item);

/* Is the item part of a catalogue, a collection of objects that the policy file declares to belong to no agency? */
bool origin_catalogue(const struct engine *engine, const struct item *item);

#endif
