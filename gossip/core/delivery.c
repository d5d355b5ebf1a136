#include "gossip/core/delivery.h"

#include "gossip/core/core.h"

#include <string.h>

#define ASK_PAUSE_MS 500

static bool awaited(const struct gossip *gossip, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq) {
    for (size_t i = 0; i < gossip->direct.count; i++)
        if (gossip->direct.list[i].seq == seq) return direct_waits(&gossip->direct.list[i], node_id);
    return false;
}

/* Up to where the link's peer has this node's log; 0 if it reports a payload of it as lacking. */
static uint64_t held_there(struct gossip *gossip, struct link *link) {
    uint64_t lacks[LACK_KINDS + 1] = {0}, lacking = 0;
    const size_t own = peers_index(&gossip->peers, gossip->self);
    if (own >= link->log_count) return 0;
    if (link->lacks_count > 0) (void)lacks_heard(gossip, link, own, lacks);
    for (size_t why = 0; why <= LACK_KINDS; why++) lacking += lacks[why];
    return lacking == 0 ? link->logs[own].heard : 0;
}

void delivery_remember(struct gossip *gossip, struct link *link, struct peer *peer) {
    if (link->generation_heard) peer->own_held = held_there(gossip, link);
}

enum delivery gossip_delivery(struct gossip *gossip, const uint8_t agency_id[static AGENCY_ID_BYTES], uint64_t seq) {
    enum delivery delivery = DELIVERY_UNLINKED;
    const struct member *member = peers_member_find(&gossip->peers, agency_id);
    for (size_t i = 0; member && i < gossip->peers.count; i++) {
        const struct peer *peer = gossip->peers.list[i];
        if (gossip->peers.members[peer->member] != member || peer->node->revoked) continue;
        const bool linked = peer->slot >= 0, waits = seq != 0 && awaited(gossip, peer->node->id, seq);
        const uint64_t held = linked ? held_there(gossip, &gossip->links.list[peer->slot]) : peer->own_held;
        if (seq != 0 && held >= seq && !waits) return DELIVERY_CONFIRMED;
        if (linked || waits) delivery = DELIVERY_OPEN;
    }
    return delivery;
}

void gossip_delivery_ask(struct gossip *gossip) {
    const size_t own = gossip->self->index;
    if (gossip->held_asked_ms != 0 && gossip->monotonic_ms < gossip->held_asked_ms + ASK_PAUSE_MS) return;
    for (size_t i = 0; i < gossip->peers.count; i++) {
        const struct peer *peer = gossip->peers.list[i];
        struct link *link = peer->slot >= 0 ? &gossip->links.list[peer->slot] : NULL;
        if (!link || !link->heads_known || !link_shares(link, own) || link->logs[own].heard >= sync_claim(gossip->self, NULL))
            continue;
        link->held_wanted = true;
        gossip->held_asked_ms = gossip->monotonic_ms;
        gossip_due(gossip, gossip->monotonic_ms);
    }
}
