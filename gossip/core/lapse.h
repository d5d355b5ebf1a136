/* lapse: links with a node whose certificate has ended, or whose partner's has. The keys are still those that the pinned root
   vouches for, so the two may connect, and tell each other newer chains of their agencies and nothing else. PROTOCOL.md 6.1 */
#ifndef GOSSIP_LAPSE_H
#define GOSSIP_LAPSE_H

#include "gossip/core/core.h"

/* Is this node's certificate over, or our own, so that a link between them serves chains only? */
bool lapse_between(const struct gossip *gossip, const struct peer *peer);

/* Is it such a link? Both sides have proved who they are, and it is not open. */
static inline bool lapse_link(const struct link *link) {
    return link->number != 0 && link->state == LINK_PROOF && link->proof_sent && link->proof_verified;
}
/* What is taken on such a link; the peer may think that it is open, so the rest is passed over. */
static inline bool lapse_takes(enum message_kind kind) {
    return kind == MESSAGE_TRUST || kind == MESSAGE_TAGS || kind == MESSAGE_CHAIN;
}
/* Is this agency's chain told on this link? */
bool lapse_tells(const struct gossip *gossip, const struct link *link, size_t member);
/* Some chain grew: the link opens if both certificates hold now; otherwise what is new is told. */
void lapse_again(struct gossip *gossip, struct link *link);

#endif
