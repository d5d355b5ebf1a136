#include "gossip/core/core.h"

/* PROTOCOL.md 5.13: the times that linked nodes report, and what happens when somebody sets this node's clock. */

#define LOOK_MS 1000

static void word_hear(struct gossip *gossip, const struct link *link, uint64_t monotonic_ms) {
    const struct peer *peer = link->number != 0 && link_open(link) ? overlay_peer(gossip, link) : NULL;
    uint64_t told_ms = peer ? features_time_ms(link->instance_peer) : 0;
    if (told_ms != 0)
        clocks_record(&gossip->clocks, gossip->peers.members[peer->member]->agency->id, told_ms + (monotonic_ms - link->hello_ms),
                      monotonic_ms);
}

void own_clock_hear(struct gossip *gossip, const struct link *link) {
    word_hear(gossip, link, gossip->monotonic_ms);
    clocks_evaluate(&gossip->clocks, gossip->now_ms, gossip->monotonic_ms, gossip->peers.member_count - 1);
}

struct clocks *gossip_clocks(struct gossip *gossip, uint64_t now_ms, uint64_t monotonic_ms) {
    struct clocks *clocks = &gossip->clocks;
    int64_t before_ms = clocks->apart_ms;
    bool begun = clocks->looked_ms != 0;
    if (begun && monotonic_ms - clocks->looked_ms < LOOK_MS && !clocks_jumped(clocks, now_ms, monotonic_ms)) return clocks;
    gossip->clock_set = gossip->clock_set || (begun && clocks_jumped(clocks, now_ms, monotonic_ms));
    for (size_t i = 0; i < gossip->links.end; i++) word_hear(gossip, &gossip->links.list[i], monotonic_ms);
    clocks_evaluate(clocks, now_ms, monotonic_ms, gossip->peers.member_count - 1);
    /* The wall clock was set back. While it was ahead, valid payloads were treated as expired, so scan all logs for missing
       payloads again. */
    for (size_t i = 0; begun && clocks->apart_ms < before_ms - (int64_t)CLOCKS_APART_MS && i < gossip->peers.count; i++) {
        gossip->peers.list[i]->log.rescan = true;
        sync_active(gossip, i);
    }
    return clocks;
}

void own_clock_step(struct gossip *gossip) {
    gossip_clocks(gossip, gossip->now_ms, gossip->monotonic_ms);
    if (!gossip->clock_set) return;
    gossip->clock_set = false;
    /* Our clock was set. A node reports its time only in the HELLO that opens a link, so drop the links: partners learn the new
       time when they reconnect. */
    for (size_t i = 0; i < gossip->links.end; i++) {
        struct link *link = &gossip->links.list[i];
        if (link->number != 0 && features_told(gossip->instance)) overlay_drop(gossip, link, "this node's clock was set");
    }
}
