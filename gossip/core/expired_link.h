/* expired_link: links on which either node's certificate has expired. The pinned root still vouches for the keys, so the two nodes
   may connect, but they exchange only newer chains of their own agencies. PROTOCOL.md 6.1
   So does a node with a courier: a new copy of some node, which calls with that node's keys to bring its certificate (6.10). */
#ifndef GOSSIP_EXPIRED_LINK_H
#define GOSSIP_EXPIRED_LINK_H

#include "gossip/core/core.h"

/* True if the peer's certificate or our own has expired, so that a link between the two carries only chains. */
bool expired_link_with(const struct gossip *gossip, const struct peer *peer);

/* The same for a link whose HELLO has come. A courier's link never opens, so it replaces none. */
bool expired_link_stays(const struct gossip *gossip, const struct link *link);

/* True if the link carries only chains: both sides are authenticated, but the link is not open. */
static inline bool expired_link_is(const struct link *link) {
    return link->number != 0 && link->state == LINK_PROOF && link->proof_sent && link->proof_verified;
}
/* True for the message kinds accepted on a link with an expired certificate. Others are ignored, because the peer may think that
   the link is fully open. */
static inline bool expired_link_accepts(enum message_kind kind) {
    return kind == MESSAGE_TRUST || kind == MESSAGE_TAGS || kind == MESSAGE_CHAIN;
}
/* True if the certificate chain of agency `member` may be sent on this link, on which a certificate may have expired. */
bool expired_link_sends_chain(const struct gossip *gossip, const struct link *link, size_t member);
/* Call for a link that is restricted by an expired certificate, when a chain has grown. The link opens fully if both nodes'
   certificates are now valid; otherwise the chain's new records are sent to the peer. */
void expired_link_recheck(struct gossip *gossip, struct link *link);

#endif
