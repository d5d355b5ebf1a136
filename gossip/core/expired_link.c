#include "gossip/core/expired_link.h"

bool expired_link_with(const struct gossip *gossip, const struct peer *peer) {
    return !peer_welcome(peer, gossip->now_ms, gossip->monotonic_ms) ||
           !peer_welcome(gossip->self, gossip->now_ms, gossip->monotonic_ms);
}

bool expired_link_stays(const struct gossip *gossip, const struct link *link) {
    return features_courier(features_read(link->instance_peer)) || expired_link_with(gossip, overlay_peer(gossip, link));
}

bool expired_link_sends_chain(const struct gossip *gossip, const struct link *link, size_t member) {
    const struct peer *peer = overlay_peer(gossip, link);
    return link_open(link) || member == 0 || (peer && peer->member == member);
}

void expired_link_recheck(struct gossip *gossip, struct link *link) {
    const struct peer *peer = overlay_peer(gossip, link);
    if (!peer) return;
    if (!expired_link_stays(gossip, link)) {
        /* While a certificate on this link was expired, the peer was told only about the chains of the two linked agencies. No
           certificate is expired now, so have the summaries of all agencies' chains (a TAGS message) sent again. */
        link->generation_tags = 0;
        overlay_link_open(gossip, link);
    } else if (gossip->monotonic_ms - link->trust_told_ms >= TRUST_DELAY_MS) {
        tell_trust(gossip, link);
    }
}
