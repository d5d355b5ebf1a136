#include "gossip/core/delivery.h"

#include "gossip/core/core.h"

#include <string.h>

static bool awaited(const struct gossip *gossip, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq) {
    for (size_t i = 0; i < gossip->direct.count; i++)
        if (gossip->direct.list[i].seq == seq) return direct_waits(&gossip->direct.list[i], node_id);
    return false;
}

static bool confirms(struct gossip *gossip, struct link *link, uint64_t seq) {
    uint64_t lacks[LACK_KINDS + 1] = {0}, lacking = 0;
    size_t own = 0;
    while (own < link->log_count && gossip->peers.list[own] != gossip->self) own++;
    if (own == link->log_count || link->logs[own].heard < seq) return false;
    if (link->lacks_count > 0) (void)lacks_heard(gossip, link, own, lacks);
    for (size_t why = 0; why <= LACK_KINDS; why++) lacking += lacks[why];
    return lacking == 0 && !awaited(gossip, link->node_id, seq);
}

enum delivery gossip_delivery(struct gossip *gossip, const uint8_t agency_id[static AGENCY_ID_BYTES], uint64_t seq) {
    enum delivery delivery = DELIVERY_UNLINKED;
    for (size_t i = 0; i < gossip->links.end; i++) {
        struct link *link = &gossip->links.list[i];
        const struct peer *peer = link->number != 0 && link_open(link) ? peers_find(&gossip->peers, link->node_id) : NULL;
        if (!peer || memcmp(gossip->peers.members[peer->member]->agency->id, agency_id, AGENCY_ID_BYTES) != 0) continue;
        if (seq != 0 && confirms(gossip, link, seq)) return DELIVERY_CONFIRMED;
        delivery = DELIVERY_OPEN;
    }
    return delivery;
}
