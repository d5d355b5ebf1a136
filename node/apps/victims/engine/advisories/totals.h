/* totals: a minister asks how many organisations a wave has hit, and no team may hand its victims to another. So each member counts
   its own (exposure.h), and publishes only the totals to its group (formats/affected/wave_totals.h). Every member adds them up.

   The node that mails the constituents, or else the one that has published them, renews the agency's totals daily, until they are
   recalled or no scan has come for 30 days. This file has a row for each member's totals, without the counts. totals_ask.c answers.
   */
#ifndef NODE_TOTALS_H
#define NODE_TOTALS_H

#include "node/apps/victims/engine/advisories/exposure.h"
#include "node/engine/base/policy/groups.h"
#include "node/engine/base/runtime/records.h"
#include "node/formats/affected/wave_totals.h"

/* Its agency is that of its row in the table. */
struct totals_row {
    uint8_t group_id[HASH_BYTES];
    char problem[PROBLEM_NAME_BYTES];
    uint64_t first_ms; /* when its first version arrived */
};
SCHEMA_FOR(totals_row);

struct totals {
    struct records rows;
    uint64_t look_ms; /* monotonic time of the next look for those that have ended, or are to be renewed */
    uint64_t looked;  /* the rows in front of this number have had that look */
    bool counting;    /* `tally` counts for the last of them */
    struct host_tally tally;
};
MODULE_STATE(totals);

enum err totals_load(struct engine *engine);
void totals_free(struct engine *engine);
void totals_work(struct engine *engine);
void totals_arrived(struct engine *engine, struct store_batch *batch, const struct arrived *object);
/* For those that an earlier release has stored as plain objects (migrations/passes.h). */
void totals_take_up(struct engine *engine, struct store_batch *batch, const struct object_view *view);
void totals_news(struct news_desk *desk);

/* The current totals of one member. False: there are none, or this agency does not vouch for that member. Views end. */
bool totals_find(struct wave_totals *out, struct object_view *view, struct engine *engine,
                 const uint8_t agency_id[static AGENCY_ID_BYTES], const uint8_t group_id[static HASH_BYTES],
                 const struct problem_name *problem) MUST_USE;
/* Count `as_of_scan`, or a scanner that falls silent turns them into zeros. */
struct wave_totals totals_counted(const struct host_tally *tally, const struct problem_name *problem);
/* Publishes this agency's. With a client, an error comes with its message; without one, it is a renewal. */
enum err totals_publish(struct engine *engine, struct client *client, const struct group_known *known,
                        const struct wave_totals *totals, enum tlp tlp);

#endif
