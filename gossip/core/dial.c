#include "gossip/core/expired_link.h"

/* PROTOCOL.md 7.1: whom to dial. Few nodes are all dialled; beyond, a dozen links are kept, some of them our own choice, and now and
   then somebody is asked at random whether there is news: so halves of a mesh find each other again, however long they were apart. */

struct dialling {
    size_t open, under_way, outbound; /* links and dials, without the links of callers that have no address */
    size_t dialled;                   /* all that we began, probes included: at most LIMIT_LINKS_DIALLED */
};

void dial_failed(struct gossip *gossip, struct peer *peer) {
    peer->dial_backoff_ms = peer->dial_backoff_ms ? 2 * peer->dial_backoff_ms : DIAL_BACKOFF_FIRST_MS;
    if (peer->dial_backoff_ms > DIAL_BACKOFF_LAST_MS) peer->dial_backoff_ms = DIAL_BACKOFF_LAST_MS;
    /* Jitter of a quarter, so that a whole mesh does not come back at one moment. */
    peer->dial_next_ms =
        gossip->monotonic_ms + peer->dial_backoff_ms * 3 / 4 + random_below(&gossip->random, peer->dial_backoff_ms / 2);
    overlay_soon(gossip, peer->dial_next_ms);
}

bool dial_full(const struct gossip *gossip) { return gossip->peers.count <= OVERLAY_FULL + 1; }

/* May this node be dialled now? In a large mesh one whose certificate has ended is only asked now and then whether it has a new one. */
static bool dialable(const struct gossip *gossip, const struct peer *peer, bool probe) {
    if (peer == gossip->self || peer->dial_link != 0 || peer->node->endpoint_count == 0) return false;
    if (peer->slot >= 0 && !gossip->links.list[peer->slot].piped) return false;
    if (gossip->monotonic_ms < peer->dial_next_ms || !peer_vouched(peer, gossip->monotonic_ms)) return false;
    if (!probe && !dial_full(gossip) && expired_link_with(gossip, peer)) return false;
    return overlay_links_of(gossip, peer) == 0;
}

static void dial(struct gossip *gossip, struct peer *peer, bool probe, struct dialling *state) {
    gossip->link_next += 2;
    peer->dial_link = gossip->link_next;
    peer->dial_started_ms = gossip->monotonic_ms;
    peer->dial_probe = probe;
    peer->dials_vain += peer->dials_vain < AGENCY_ENDPOINTS_MAX;
    struct action *action = emit(gossip, ACTION_DIAL);
    action->dial.link = peer->dial_link;
    action->dial.curve_public = peer->node->curve_public;
    action->dial.endpoint = peer->node->endpoints[peer->endpoint_next++ % peer->node->endpoint_count].text;
    gossip->dials++;
    state->under_way++;
    state->outbound++;
    state->dialled++;
}

bool dial_vain(const struct gossip *gossip, const struct peer *peer) {
    if (peer->dials_vain < peer->node->endpoint_count) return false;
    const bool under_way = peer->dial_link != 0 || overlay_links_of(gossip, peer) > 0;
    return !under_way || gossip->monotonic_ms >= peer->dial_started_ms + DIAL_DIRECT_MS;
}

void dial_over(struct gossip *gossip, struct peer *peer) {
    peer->dial_link = 0;
    gossip->dials -= gossip->dials > 0;
}

/* A refusal's hour passes, and a link that is to be kept is missed. */
static void peers_age(struct gossip *gossip) {
    if (gossip->age_due_ms > gossip->monotonic_ms) return;
    gossip->age_due_ms = gossip->monotonic_ms + PEERS_AGE_MS;
    for (size_t i = 0; i < gossip->peers.count; i++) {
        struct peer *peer = gossip->peers.list[i];
        if (peer->allowed != peer_vouched(peer, gossip->monotonic_ms)) gossip->allow_dirty = true;
        if (peer->slot < 0 && peer->kept_ms > gossip->monotonic_ms) peer->wanted = gossip->wanted = true;
    }
    carriers_want(gossip, gossip->self);
}

/* What is never answered is over too. */
static void dials_age(struct gossip *gossip, struct dialling *state) {
    gossip->dials = 0;
    for (size_t i = 0; i < gossip->peers.count; i++) {
        struct peer *peer = gossip->peers.list[i];
        if (peer->dial_link == 0) continue;
        gossip->dials++;
        if (gossip->monotonic_ms - peer->dial_started_ms <= DIAL_TIMEOUT_MS) {
            state->under_way++;
            state->outbound++;
            state->dialled++;
            continue;
        }
        struct action *action = emit(gossip, ACTION_CLOSE);
        action->close.link = peer->dial_link;
        action->close.reason = "no answer to the connection attempt";
        dial_over(gossip, peer);
        dial_failed(gossip, peer);
    }
}

static void links_counted(const struct gossip *gossip, struct dialling *state) {
    for (size_t i = 0; i < gossip->links.end; i++) {
        const struct link *link = &gossip->links.list[i];
        if (link->number == 0 || link->piped || (!link->outbound && keep_beyond(gossip, overlay_peer(gossip, link)))) continue;
        state->dialled += link->outbound;
        if (link->state != LINK_OPEN)
            state->under_way++;
        else if (!link->probe)
            state->open++;
        state->outbound += link->outbound && !link->probe;
    }
}

static bool leads_to(const struct link *link, size_t index) { return !link->piped && link_shares(link, index); }

/* Logs that too few links carry: their own nodes are dialled first, being sure to have them. */
static void paths(struct gossip *gossip, struct dialling *state) {
    bool may_dial = state->under_way == 0 && !dial_full(gossip);
    if (!gossip->paths_dirty) return;
    gossip->paths_dirty = false;
    for (size_t i = 0; i < gossip->peers.count; i++) {
        struct peer *peer = gossip->peers.list[i];
        size_t ways = 0;
        if (peer->slot >= 0 && leads_to(&gossip->links.list[peer->slot], i)) {
            peer->pathless = false;
            continue;
        }
        for (size_t k = 0; k < gossip->links.end && ways < OVERLAY_PATHS; k++) ways += leads_to(&gossip->links.list[k], i);
        peer->pathless = peer != gossip->self && ways == 0;
        if (ways >= OVERLAY_PATHS || peer == gossip->self) continue;
        gossip->paths_dirty = true; /* looked at again until there are enough */
        bool room = state->dialled < LIMIT_LINKS_DIALLED - OVERLAY_LINKS_HIGH;
        if (may_dial && room && dialable(gossip, peer, false)) dial(gossip, peer, false, state);
    }
}

/* Up to `count` nodes, from a random one on, so that not all dial the same few. */
static void dial_random(struct gossip *gossip, size_t count, bool probe, struct dialling *state) {
    size_t total = gossip->peers.count, start = random_below(&gossip->random, total);
    bool full = dial_full(gossip);
    for (size_t k = 0; k < total && count > 0; k++) {
        struct peer *peer = gossip->peers.list[(start + k) % total];
        if (!dialable(gossip, peer, probe)) continue;
        if (!full && !probe && gossip->peers.members[peer->member]->links >= LIMIT_LINKS_OF_AGENCY) continue;
        dial(gossip, peer, probe, state);
        count--;
    }
}

bool gossip_mesh_full(const struct gossip *gossip) { return dial_full(gossip); }

void gossip_probe(struct gossip *gossip, const uint8_t node_id[static NODE_ID_BYTES]) {
    struct peer *peer = peers_find(&gossip->peers, node_id);
    if (peer && !dial_full(gossip)) peer->probe_wanted = gossip->wanted = true;
}

/* Probes that the node asked for wait while half of the places for own dials are taken. They do not wait for a back-off. */
static void probe_start(struct gossip *gossip, struct peer *peer, struct dialling *state) {
    if (state->dialled >= LIMIT_LINKS_DIALLED / 2) {
        gossip->wanted = true;
        return;
    }
    peer->probe_wanted = false;
    peer->dial_next_ms = 0;
    if (dialable(gossip, peer, true)) dial(gossip, peer, true, state);
}

/* Nodes that something waits for, and carriers. */
static void dial_wanted(struct gossip *gossip, struct dialling *state) {
    gossip->wanted = false;
    for (size_t i = 0; i < gossip->peers.count; i++) {
        struct peer *peer = gossip->peers.list[i];
        if (peer->probe_wanted && !peer->wanted) probe_start(gossip, peer, state);
        if (!peer->wanted || state->dialled >= LIMIT_LINKS_DIALLED - 2) continue;
        peer->wanted = false; /* its payload asks again when the dial fails */
        if (dialable(gossip, peer, false)) dial(gossip, peer, false, state);
    }
}

/* Readers of our own `direct` blocks who have not come for them: perhaps they cannot dial us. */
static void readers_wanted(struct gossip *gossip) {
    /* Rows of those who are linked, or were dialled in vain a moment ago, hide nobody else's. */
    for (size_t i = 0, rows = 0; i < gossip->direct.count && rows < DIAL_DIRECT_BLOCKS; i++) {
        bool any = false;
        const struct direct_block *block = &gossip->direct.list[i];
        if (gossip->monotonic_ms - block->since_ms < DIAL_DIRECT_MS) break; /* later ones are younger */
        for (size_t k = 0; k < block->count; k++) {
            struct peer *peer = peers_find(&gossip->peers, block->readers[k]);
            if (!peer || peer->slot >= 0 || peer->wanted || peer->dial_next_ms > gossip->monotonic_ms) continue;
            any = peer->wanted = gossip->wanted = true;
            /* A reader that is merely away is not named to a carrier: it calls when it is back. */
            if (peer->piping.worked || (keep_hidden(peer) && keep_hidden(gossip->self)))
                pipes_need(gossip, peer, gossip->monotonic_ms + PIPE_NEED_MS);
        }
        rows += any;
    }
}

void dial_tick(struct gossip *gossip) {
    struct dialling state = {0};
    peers_age(gossip);
    if (gossip->dials > 0) dials_age(gossip, &state);
    links_counted(gossip, &state);
    if (gossip->direct.count > 0) readers_wanted(gossip);
    if (gossip->wanted) dial_wanted(gossip, &state);
    pipes_tick(gossip);
    if (dial_full(gossip)) {
        dial_random(gossip, OVERLAY_FULL, false, &state);
        paths(gossip, &state);
        return;
    }
    size_t links = state.open + state.under_way;
    size_t lacking = links < keep_aim(gossip) ? keep_aim(gossip) - links : 0;
    if (state.outbound < OVERLAY_OUTBOUND && lacking < OVERLAY_OUTBOUND - state.outbound)
        lacking = OVERLAY_OUTBOUND - state.outbound;
    if (lacking > 0) dial_random(gossip, lacking, false, &state);
    paths(gossip, &state);
    if (gossip->probe_due_ms > gossip->monotonic_ms) return;
    gossip->probe_due_ms = gossip->monotonic_ms + DIAL_INTERVAL_MS * 3 / 4 + random_below(&gossip->random, DIAL_INTERVAL_MS / 2);
    if (state.dialled < LIMIT_LINKS_DIALLED - 1) dial_random(gossip, 1, true, &state);
}
