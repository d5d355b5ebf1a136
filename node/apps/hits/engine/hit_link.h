/* hit_link: with whom this node may do hit/no-hit, and how the messages travel: over the link alone, so that no log shows who asks
   whom. */
#ifndef NODE_HIT_LINK_H
#define NODE_HIT_LINK_H

#include "node/apps/hits/engine/hit_notes.h"
#include "node/engine/base/ownlog/statement.h"

/* How long an asker waits for an answer and its filter. A message that could not be sent within this time is dropped, unless it
   is news. */
#define HIT_PATIENCE_MS 60000

/* The set of kinds that the policy and an agreement in force allow with this partner, for one of `uses`. *why, which may be null,
   is the reason to give for any other kind. */
uint32_t hit_kinds_agreed(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES], uint32_t uses,
                          enum hit_outcome *why);
/* The points of this kind that the partner may have answered in a day; 0 unless the kind is agreed. */
uint32_t hit_budget(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES], enum comparison_kind kind);
/* Gets the next pinned agency for which the policy allows hit/no-hit. *at is 0 at the start. */
bool hit_partner_next(const struct engine *engine, size_t *at, uint8_t agency_id[static AGENCY_ID_BYTES]);

struct hit_address {
    uint8_t agency_id[AGENCY_ID_BYTES];
    uint8_t node_id[NODE_ID_BYTES]; /* zeros: each of the agency's nodes that has announced hit/no-hit */
};
struct hit_address hit_address_of(const uint8_t agency_id[static AGENCY_ID_BYTES], const uint8_t *node_id);
bool hit_address_equal(const struct hit_address *one, const struct hit_address *other);
/* Could a message reach the agency now? HIT_ANSWERED: one of its nodes has a link. Otherwise HIT_OFFLINE, HIT_UNLINKABLE or
   HIT_OLDER_RELEASE. */
enum hit_outcome hit_reach(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]);
/* Only so many pipes are open at once. Has one of its nodes yet to get its turn, or has it answered through the last one? */
bool hit_called(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]);
/* Links with its nodes at once, and keeps those links for so long. */
void hit_links_keep(struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES], uint64_t span_ms);
/* Queues a message. ERR_VERSION: there is no node that would understand it. Otherwise as statement_publish. */
enum err hit_send(struct engine *engine, struct store_batch *batch, const struct hit_address *to, const char *type,
                  const struct schema *schema, const void *record);
/* Did this message come from another agency, over the link? */
bool hit_from_partner(const struct engine *engine, const struct statement_seen *seen);

/* Messages that cost milliseconds wait here, so that the loop takes one in a round. */
struct hit_inbox {
    struct hit_letter {
        struct hit_address from;
        uint64_t arrived_ms; /* monotonic */
        struct buf text;
        uint64_t again_ms, progress; /* of one that has had to wait: when it is tried again, and tag_lists.progress then */
    } * letters;
    size_t count, capacity;
};
/* Drops the message if too many of its agency wait. */
void hit_inbox_add(struct hit_inbox *inbox, const struct engine *engine, const struct statement_seen *seen);
void hit_inbox_drop(struct hit_inbox *inbox, size_t index);
void hit_inbox_free(struct hit_inbox *inbox);

#endif
