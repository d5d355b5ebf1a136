/* card_known: a pinned agency's card as the running node knows it now. DIR/trust has the card of the day on which the agency was
   pinned; new certificates, revocations and prekeys come over the mesh, and only the node has them. */
#ifndef NODE_CARD_KNOWN_H
#define NODE_CARD_KNOWN_H

#include "gossip/records/card.h"

struct card_known {
    struct card card; /* for display only: its prekey entries have a node id and a body, but no signature */
    struct buf chain, prekeys;
};

/* Asks the running node for its current card of the pinned agency `name`. False if no node runs in `dir`, or if it gives no card.
   Release with card_known_free in either case. */
bool card_known_ask(struct card_known *out, const char *dir, const char *name) MUST_USE;
void card_known_free(struct card_known *known);

#endif
