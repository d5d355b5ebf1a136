/* standings: a partner is a member, a third country, or suspended. That is one setting which the agency's nodes share
   (ACCESS_STANDING): its key is the partner's id, and its text one digit with the bits of enum policy_standing, so that a third
   country is one again after its suspension. Without the setting a partner is a member. gossip/AGENCY.md 4 */
#ifndef NODE_STANDINGS_H
#define NODE_STANDINGS_H

#include "crypto/agency.h"

struct client;
struct engine;

/* The bits of a setting's text. What only a later release understands counts as the strictest standing. */
unsigned standing_bits(struct bytes text);
/* Appends the standing `now` with the limits that the change from `before` to `after` lifted. */
void standing_take_back(struct buf *out, struct bytes now, struct bytes before, struct bytes after);
/* A person has just pinned this partner, so an expulsion from a followed group no longer binds it (policy/follows.h). */
void standing_keep(struct engine *engine, const struct client *client, const uint8_t agency_id[static AGENCY_ID_BYTES]);

#endif
