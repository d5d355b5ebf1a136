/* trust: there is no authority that says who is who, so each agency *pins* the cards of its partners. Say A and B want to
   exchange reports. They compare their cards' fingerprints and pin them, or A sends B an invitation (invitations.h), or C, whom
   both have pinned, introduces them (introductions.h).

   This file: loads the pinned agencies' cards from DIR/trust into the gossip core. */
#ifndef NODE_TRUST_H
#define NODE_TRUST_H

#include "crypto/agency.h"

struct engine;

/* Returns the kinds of non-public addresses (node/net/address_kind.h) that this node may dial to reach the node with this CURVE
   key. */
unsigned trust_address_kinds(const struct engine *engine, const uint8_t curve_public[static CURVE_KEY_BYTES]);
size_t trust_load_all(struct engine *engine); /* returns the number of pinned agencies */
/* Call when the card with this name was written, replaced or removed. ERR_CHAIN: the card contradicts the agency's known chain. */
enum err trust_load_one(struct engine *engine, const char *name);

#endif
