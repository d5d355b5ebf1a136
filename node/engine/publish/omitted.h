/* omitted: the exception to "all recipients or none". The admins of a followed group add a member that this agency's policy
   excludes; that must not stop tonight's publication to the group. So the member leaves the publication's audience, the others get
   the objects, and a matter names it. It then counts as away: each object is decided for it alone (node/engine/owed/owed.h),
   so it still gets those that it may have. An object that no recipient may have is refused as ever. */
#ifndef NODE_OMITTED_H
#define NODE_OMITTED_H

#include "gossip/policy/policy.h"
#include "node/engine/runtime/records.h"
#include "node/engine/runtime/state.h"

struct matter_visitor;
struct audience;
struct publication;

struct omitted_note {
    uint8_t agency_id[AGENCY_ID_BYTES];
    uint64_t at_ms;
    char rule[64], reason[POLICY_REASON_BYTES]; /* of the first object that it did not get */
};
SCHEMA_FOR(omitted_note);

struct omitted {
    struct records rows; /* a note for each agency */
    struct buf fresh;    /* notes that are not among the rows yet */
};
MODULE_STATE(omitted);

enum err omitted_load(struct engine *engine) MUST_USE;
void omitted_free(struct engine *engine);
void omitted_work(struct engine *engine);
void omitted_matters(struct engine *engine, const struct matter_visitor *visitor);

/* May the publication go on without this recipient? Only if a followed group lists it, and the publisher did not name it. */
bool omitted_may(const struct engine *engine, const struct publication *publication,
                 const uint8_t agency_id[static AGENCY_ID_BYTES]);
/* Appends a note on this refusal to `notes`. omitted_apply takes the agencies of such notes out of the audience. */
void omitted_note(struct buf *notes, const uint8_t agency_id[static AGENCY_ID_BYTES], const struct verdict *refusal);
void omitted_apply(struct engine *engine, struct publication *publication, const struct buf *notes);
/* Takes the agency's nodes out of a sealed audience. */
void omitted_unseal(struct audience *audience, const uint8_t agency_id[static AGENCY_ID_BYTES]);

#endif
