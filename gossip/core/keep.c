#include "gossip/core/keep.h"

#include "gossip/core/core.h"

/* PROTOCOL.md 7.1: which links stay. A probe that found nothing new goes; beyond sixteen the least useful one goes, unless its peer
   needs it; every link is renewed daily, so that no connection's keys live long. */

void gossip_keep(struct gossip *gossip, const uint8_t node_id[static NODE_ID_BYTES], uint64_t span_ms) {
    struct peer *peer = peers_find(&gossip->peers, node_id);
    if (!peer) return;
    if (peer->kept_ms < gossip->monotonic_ms + span_ms) peer->kept_ms = gossip->monotonic_ms + span_ms;
    peer->dial_next_ms = peer->dial_backoff_ms = peer->piping.next_ms = 0;
    peer->piping.failures = 0;
    if (peer->slot < 0) peer->wanted = gossip->wanted = true;
}

static bool kept(struct gossip *gossip, const struct link *link) {
    const struct peer *peer = overlay_peer(gossip, link);
    return peer && (peer->kept_ms > gossip->monotonic_ms || carriers_tied(gossip, peer));
}

bool keep_beyond(const struct gossip *gossip, const struct peer *peer) {
    return peer && (keep_hidden(peer) || gossip_carries_for(gossip, peer->node->id));
}

size_t keep_aim(const struct gossip *gossip) { return keep_hidden(gossip->self) ? OVERLAY_HIDDEN : OVERLAY_LINKS; }

static void probe_end(struct gossip *gossip, struct link *link, size_t open) {
    if (link->useful || open < keep_aim(gossip) || kept(gossip, link)) {
        link->probe = false; /* there was news, or links are few: an ordinary one from now on */
        struct buf *message = emit_buf(gossip);
        if (!message) return;
        wire_graft(message, NULL, 0);
        emit_send(gossip, link, message);
        link->eager_in = link->eager_out = true;
        return;
    }
    overlay_cut(gossip, link, "probe finished: nothing new");
}

/* Might the peer have nobody else to turn to? Others whom we both trust, and whom it can dial, are what we know of. */
static bool needs_us(struct gossip *gossip, const struct link *link) {
    const struct peer *peer = overlay_peer(gossip, link);
    size_t others = 0;
    if (keep_hidden(peer)) return true;
    for (size_t i = 0; i < link->log_count && others < OVERLAY_PATHS; i++) {
        if (!link->logs[i].common) continue;
        const struct peer *other = gossip->peers.list[i];
        others += other != gossip->self && peer && other->member != peer->member && !other->node->revoked && !keep_hidden(other);
    }
    return others < OVERLAY_PATHS;
}

/* Is it the only way, or one of two, to some log? Links that carry everything are never the last ones while there are three. */
static bool carries_alone(const struct gossip *gossip, const struct link *link) {
    size_t same = 0;
    for (size_t i = 0; i < gossip->links.end; i++) same += link_direct(&gossip->links.list[i]) && gossip->links.list[i].same;
    if (same > OVERLAY_PATHS) return false;
    for (size_t i = 0; i < link->log_count; i++) {
        size_t others = 0;
        if (!link->logs[i].common) continue;
        for (size_t k = 0; k < gossip->links.end && others < OVERLAY_PATHS; k++)
            others += &gossip->links.list[k] != link && !gossip->links.list[k].piped && link_shares(&gossip->links.list[k], i);
        if (others < OVERLAY_PATHS) return true;
    }
    return false;
}

/* The smaller, the sooner it goes: more than two of an agency, then links of nobody's tree, then a random one. */
static unsigned worth(struct gossip *gossip, const struct link *link) {
    const struct peer *peer = overlay_peer(gossip, link);
    bool crowd = peer && gossip->peers.members[peer->member]->links > LIMIT_LINKS_OF_AGENCY;
    return (crowd ? 0 : 1000) + (link->eager_in ? 100 : 0) + (link->eager_out ? 100 : 0) +
           (unsigned)random_below(&gossip->random, 100);
}

static struct link *least(struct gossip *gossip, size_t outbound) {
    struct link *found = NULL;
    unsigned found_worth = 0;
    for (size_t i = 0; i < gossip->links.end; i++) {
        struct link *link = &gossip->links.list[i];
        if (!link_open(link) || link->probe || gossip->monotonic_ms - link->since_ms < OVERLAY_SETTLE_MS) continue;
        if (link->outbound && outbound <= OVERLAY_OUTBOUND) continue;
        if (link->wants > 0 || link->gets > 0 || link->serving > 0 || link->stream.active) continue;
        if (kept(gossip, link) || needs_us(gossip, link) || carries_alone(gossip, link)) continue;
        unsigned value = worth(gossip, link);
        if (!found || value < found_worth) found = link, found_worth = value;
    }
    return found;
}

static void renew(struct gossip *gossip) {
    for (size_t i = 0; i < gossip->links.end; i++) {
        struct link *link = &gossip->links.list[i];
        if (!link_open(link) || !link->outbound || link->renew_ms > gossip->monotonic_ms) continue;
        struct peer *peer = overlay_peer(gossip, link);
        overlay_cut(gossip, link, "daily reconnection");
        if (peer) peer->dial_next_ms = gossip->monotonic_ms, peer->dial_backoff_ms = 0;
        sync_pump_all(gossip);
        return; /* one at a time */
    }
}

void keep_tick(struct gossip *gossip) {
    size_t open = 0, outbound = 0;
    renew(gossip);
    for (size_t i = 0; i < gossip->links.end; i++) {
        const struct link *link = &gossip->links.list[i];
        if (!link_open(link) || link->probe || keep_beyond(gossip, overlay_peer(gossip, link))) continue;
        open++;
        outbound += link->outbound;
    }
    for (size_t i = 0; i < gossip->links.end; i++) {
        struct link *link = &gossip->links.list[i];
        if (link_direct(link) && link->probe && gossip->monotonic_ms - link->since_ms >= OVERLAY_PROBE_MS)
            probe_end(gossip, link, open);
    }
    if (dial_full(gossip) || open <= (keep_hidden(gossip->self) ? OVERLAY_HIDDEN_HIGH : OVERLAY_LINKS_HIGH)) return;
    struct link *link = least(gossip, outbound);
    if (link) overlay_cut(gossip, link, "surplus link");
}
