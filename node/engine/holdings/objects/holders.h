/* holders: the agencies and guests that got one version of this agency's object or wait for it, whichever of its nodes sent it. */
#ifndef NODE_HOLDERS_H
#define NODE_HOLDERS_H

#include "node/engine/base/memory/address.h"
#include "node/engine/holdings/objects/stored.h"
#include "node/engine/base/memory/copied.h"

/* Zero-initialise. */
struct holders {
    struct buf agencies; /* the first 8 bytes of each id; without this agency */
    struct buf nodes;    /* the ids of the nodes that can read it */
    bool stranger;       /* perhaps also an agency that was unpinned under 0.3.0, or that only a lost node knew of */
    bool everybody;      /* also any agency that is pinned later, if a user asks */
    bool unknown;        /* the readers of one of its blocks are not known here */
    bool awaited;        /* and their facts are on their way */
    /* Of the last publication that is shown here; null: none is. It points into the versions that were passed. */
    const struct stored_version *shown;
    bool addressed; /* `effect` is known, and so is `withheld` if another node published it */
    enum address_effect effect;
    struct buf withheld;
};
void holders_free(struct holders *holders);

/* Is it a version that one of this agency's nodes published, and was entitled to? */
bool holders_own(const struct engine *engine, const struct stored_version *version);
/* Appends a struct item_place for each copy of this version that another node has made, and that is not among `held`. */
enum err holders_copies(const struct engine *engine, struct stored_versions stored, const struct stored_version *version,
                        struct buf *places);
/* Gets the holders of the version with this `modified`; with `like`, only under that item's label and marks. Other pages may be
   read, so `like` must be in the caller's memory. */
void holders_of(struct engine *engine, struct stored_versions stored, uint64_t modified_ms, const struct item *like,
                struct holders *out);
/* Of the own versions that the agency was sent, the one that counts there. Null: it was sent none that is shown here. */
const struct stored_version *holders_version_at(struct engine *engine, struct stored_versions stored, const uint8_t *agency_id);
/* Where the version was first published, also if this node has it from a replacement. */
struct item_place holders_first_place(const struct engine *engine, const struct stored_version *version);
/* Has the policy refused a copy of this version that waited for the agency? */
bool holders_refused(const struct engine *engine, const struct stored_version *version, const uint8_t *agency_id);
bool holders_agency(const struct holders *holders, const uint8_t *agency_id);
bool holders_node(const struct holders *holders, const uint8_t node_id[static NODE_ID_BYTES]);

#endif
