/* case_copies: a case's copy of a partner's object must not outlive that object, or show it to more people. Say an analyst puts the
   values of B's report into a case. Each becomes an own record, with a row about it for each partner's object that has the value:
   its *sources*. When B raises the label, the record gets that label. When its last source has ended, the record is removed; a
   legal hold keeps its copy as usual.

   A record that a person enters has no sources, even if it was a copy before. Each node of the agency follows by itself. A
   source that it lacks has ended only if it knows that it once had it. gossip/AGENCY.md 5 */
#ifndef NODE_CASE_COPIES_H
#define NODE_CASE_COPIES_H

#include "node/engine/holdings/own_records/cases.h"
#include "node/engine/base/ownlog/inflight.h"
#include "node/engine/base/runtime/module.h"

#define CASE_SOURCES_MAX 16 /* of one record: the newest */

struct case_source {
    uint8_t author[AGENCY_ID_BYTES];
    struct bytes id;
    uint8_t node_id[NODE_ID_BYTES]; /* where the copy was made: that node has had the object */
};
SCHEMA_FOR(case_source);

struct case_copies {
    struct inflight watched; /* the marks of the sources' ids */
    struct inflight touched; /* of those, the ones of which a version has come or gone since the last pass began */
    struct inflight passing; /* the same for the pass that is under way */
    struct inflight left;    /* the marks of the sources that have left this node since its start, with their authors */
    bool due, under_way;
    uint64_t known;  /* the case rows up to this number were looked at once */
    uint64_t after;  /* where the pass goes on */
    uint64_t all_ms; /* monotonic time of the next pass over all rows */
};
MODULE_STATE(case_copies);

/* Notes the sources of a stored record that the client has just added, in place of any earlier ones. It is a copy if it is a
   version of a partner's object, or if it comes from a table that a node has `exported` and only partners have its value. */
enum err case_sources_put(struct engine *engine, struct store_batch *batch, const struct client *client,
                          const struct case_row *record, bool exported);
bool case_is_copy(const struct engine *engine, const struct case_row *record);

void case_copies_free(struct engine *engine);
void case_copies_work(struct engine *engine);
void case_copies_arrived(struct engine *engine, struct store_batch *batch, const struct arrived *object);
void case_copies_withdrawn(struct engine *engine, struct store_batch *batch, const struct withdrawn *object);

#endif
