/* omitted: the exception to "all recipients or none". The admins of a followed group add a member that this agency's policy
   excludes; that must not stop tonight's publication to the group. So the member leaves the publication's audience, the others get
   the objects, and a matter names it. It then counts as away: each object is decided for it alone (node/engine/base/owed/owed.h),
   so it still gets those that it may have. An object that no recipient may have is refused as ever.

   The same holds for every recipient of a fetched list, since no person is there to change the command. Its matter names the list,
   and ends with the first edition that leaves the recipient in.

   A basic partner is left out of whatever is not for it (ownlog/node_levels.h). Its matter ends with its upgrade. */
#ifndef NODE_OMITTED_H
#define NODE_OMITTED_H

#include "gossip/policy/policy.h"
#include "gossip/records/list_id.h"
#include "node/engine/base/runtime/records.h"
#include "node/engine/base/runtime/state.h"

struct matter_visitor;
struct audience;
struct item;
struct publication;

struct omitted_note {
    uint8_t agency_id[AGENCY_ID_BYTES];
    uint64_t at_ms;
    char rule[64], reason[POLICY_REASON_BYTES]; /* of the first object that it did not get */
    char list[LIST_NAME_BYTES_MAX + 1];         /* the fetched list; "": the publication was a person's */
};
SCHEMA_FOR(omitted_note);

struct omitted {
    struct records rows; /* a note for each agency and list */
    struct buf fresh;    /* notes that are not among the rows yet */
    uint64_t facts_seen; /* engine->facts_changes */
    uint64_t facts_ms;   /* when that was last seen to change; a start counts */
};
MODULE_STATE(omitted);

enum err omitted_load(struct engine *engine);
void omitted_free(struct engine *engine);
void omitted_work(struct engine *engine);
void omitted_matters(struct engine *engine, const struct matter_visitor *visitor);

/* The row at `index`, if it is a matter now. `index` is below rows.count. */
bool omitted_open(const struct engine *engine, size_t index, struct omitted_note *out);
/* Does a matter say why objects do not go to this agency? */
bool omitted_explains(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]);
/* Does the list go on without a recipient, and has what the policy knows changed since its edition of this time? */
bool omitted_list_outdated(const struct engine *engine, const char *list, uint64_t published_ms);
/* Drops the fetched list's rows, but for the agencies of these notes. */
void omitted_list_settle(struct engine *engine, const char *list, const struct buf *notes);

/* May the publication go on without this recipient? Only if it is a fetched list's, or if a followed group lists the recipient and
   the publisher did not name it. */
bool omitted_may(const struct engine *engine, const struct publication *publication,
                 const uint8_t agency_id[static AGENCY_ID_BYTES]);
/* A stricter label must reach every holder, if only as a recall (recall/ends/narrow.h). Is the recipient refused for the label of a
   list's later edition, or of a later version of an object that it has under a weaker one? Then the publication goes on without it,
   even if it is the only one. Views end. */
bool omitted_for_label(struct engine *engine, const struct publication *publication, const struct item *item,
                       const uint8_t agency_id[static AGENCY_ID_BYTES], const struct verdict *refusal);
/* May it go on although all its recipients are refused like this, so that its removals reach them? Only a fetched list that has
   had an edition may, and only if the refusal is about the recipient and the list's own label. */
bool omitted_all_may(const struct engine *engine, const struct publication *publication, enum tlp tlp,
                     const struct verdict *refusal);
/* Appends a note on this refusal to `notes`. omitted_apply takes the agencies of such notes out of the audience. */
void omitted_note(struct buf *notes, const uint8_t agency_id[static AGENCY_ID_BYTES], const struct verdict *refusal);
void omitted_apply(struct engine *engine, struct publication *publication, const struct buf *notes);
/* Opens the matter for a basic partner that was left out of something. */
void omitted_basic(struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]);
/* Call when a publication is open. Notes the named recipients of a fetched list that are suspended, and so in no audience. */
void omitted_suspended(struct engine *engine, struct publication *publication);
/* Takes the agency's nodes out of a sealed audience. */
void omitted_unseal(struct audience *audience, const uint8_t agency_id[static AGENCY_ID_BYTES]);

#endif
