#include "gossip/core/carriers.h"

#include "gossip/core/core.h"

#define KEYS_CARRIERS_LEAST 2 /* so that no carrier is the only one to keep key payloads */

static const struct carrier_terms *terms_of(const struct gossip *gossip, const struct peer *peer) {
    return &gossip->peers.members[peer->member]->terms;
}

void gossip_terms_set(struct gossip *gossip, const uint8_t agency_id[static AGENCY_ID_BYTES], struct carrier_terms terms) {
    struct member *member = peers_member_find(&gossip->peers, agency_id);
    if (member) member->terms = terms;
}

struct carrier_terms gossip_terms(const struct gossip *gossip, const uint8_t node_id[static NODE_ID_BYTES]) {
    const struct peer *peer = peers_find(&gossip->peers, node_id);
    return peer ? *terms_of(gossip, peer) : (struct carrier_terms){0};
}

/* --- levels --- */

void carriers_learn(struct gossip *gossip, struct peer *peer, struct bytes body) {
    const bool named = level_names(&peer->level, gossip->self->node->id);
    if (!level_read(&peer->level, body)) return;
    if (peer == gossip->self) gossip->age_due_ms = 0; /* new carriers are dialled */
    if (named || !level_names(&peer->level, gossip->self->node->id) || dial_full(gossip)) return;
    /* Its key payloads may have been deleted here, and now others will look for them here. */
    log_scan_want(&peer->log, 1, peer->log.head);
    sync_active(gossip, peer->index);
}

const struct level *gossip_level(const struct gossip *gossip, const uint8_t node_id[static NODE_ID_BYTES]) {
    static const struct level none;
    const struct peer *peer = peers_find(&gossip->peers, node_id);
    return peer ? &peer->level : &none;
}

bool carriers_link(const struct gossip *gossip, const struct link *link) {
    return link_direct(link) && (features_read(gossip->instance) & features_read(link->instance_peer) & FEATURE_LEVEL);
}

struct link *carriers_link_of(const struct gossip *gossip, const struct peer *peer) {
    struct link *link = peer && peer->slot >= 0 ? &gossip->links.list[peer->slot] : nullptr;
    return link && carriers_link(gossip, link) ? link : nullptr;
}

/* --- who carries for whom --- */

bool gossip_carries_for(const struct gossip *gossip, const uint8_t node_id[static NODE_ID_BYTES]) {
    const struct peer *peer = peers_find(&gossip->peers, node_id);
    return peer && terms_of(gossip, peer)->served && level_names(&peer->level, gossip->self->node->id);
}

bool carriers_between(const struct gossip *gossip, const struct peer *carrier, const struct peer *other) {
    if (!carrier || carrier == gossip->self || carrier == other) return false;
    const struct carrier_terms *terms = terms_of(gossip, carrier);
    const uint64_t unknowing = terms_of(gossip, other)->circles & ~terms->knows;
    return terms->used && unknowing == 0 && peer_welcome(carrier, gossip->now_ms, gossip->monotonic_ms);
}

size_t carriers_towards(const struct gossip *gossip, const struct peer *peer, struct peer *out[static 2 * LEVEL_CARRIERS_MAX]) {
    const struct level *theirs = &peer->level, *ours = &gossip->self->level;
    size_t count = 0;
    if (peer == gossip->self || theirs->number == 0 || !(features_read(gossip->instance) & FEATURE_LEVEL)) return 0;
    for (size_t i = 0; i < theirs->carrier_count; i++) {
        out[count] = peers_find(&gossip->peers, theirs->carriers[i]);
        count += carriers_between(gossip, out[count], peer);
    }
    for (size_t i = 0; i < ours->carrier_count && !theirs->listed; i++) {
        out[count] = peers_find(&gossip->peers, ours->carriers[i]);
        count += !level_names(theirs, ours->carriers[i]) && carriers_between(gossip, out[count], peer);
    }
    return count;
}

bool carriers_tied(const struct gossip *gossip, const struct peer *peer) {
    return (terms_of(gossip, peer)->used && level_names(&gossip->self->level, peer->node->id)) ||
           gossip_carries_for(gossip, peer->node->id);
}

void carriers_want(struct gossip *gossip, const struct peer *author) {
    for (size_t i = 0; i < author->level.carrier_count; i++) {
        struct peer *carrier = peers_find(&gossip->peers, author->level.carriers[i]);
        if (carrier && carrier->slot < 0 && terms_of(gossip, carrier)->used) carrier->wanted = gossip->wanted = true;
    }
}

/* --- views --- */

struct gossip_route gossip_route(const struct gossip *gossip, const uint8_t node_id[static NODE_ID_BYTES]) {
    const struct peer *peer = peers_find(&gossip->peers, node_id);
    struct peer *carriers[2 * LEVEL_CARRIERS_MAX];
    const size_t count = peer ? carriers_towards(gossip, peer, carriers) : 0;
    const bool open = peer && peer->slot >= 0 && gossip->links.list[peer->slot].piped;
    if (count == 0 && !open) return (struct gossip_route){0};
    const struct piping *piping = &peer->piping;
    const bool tried = open || piping->worked || (piping->failing_ms != 0 && peers_find(&gossip->peers, piping->via));
    return (struct gossip_route){.possible = true,
                                 .open = open,
                                 .worked = piping->worked,
                                 .pending = peer->slot < 0 && piping->needed_ms > gossip->monotonic_ms && piping->failures < count,
                                 .failing_ms = piping->failing_ms,
                                 .via = tried ? piping->via : carriers[0]->node->id};
}

bool gossip_fetching(const struct gossip *gossip, const uint8_t node_id[static NODE_ID_BYTES]) {
    const struct peer *peer = peers_find(&gossip->peers, node_id);
    const struct link *link = peer && peer->slot >= 0 ? &gossip->links.list[peer->slot] : nullptr;
    if (!link || link->wanted_ms == 0) return false;
    return link->asked_count > 0 || link->queued_bytes > LIMIT_SMALL_BYTES ||
           gossip->monotonic_ms < link->wanted_ms + DIAL_DIRECT_MS;
}

void gossip_direct_handed(struct gossip *gossip, uint64_t seq) { direct_forget(&gossip->direct, seq); }

/* --- key payloads --- */

bool gossip_keys_brief(const struct gossip *gossip, const uint8_t node_id[static NODE_ID_BYTES]) {
    const struct peer *author = peers_find(&gossip->peers, node_id);
    return author && author->member != 0 && !gossip->keys_kept && !dial_full(gossip) &&
           author->level.carrier_count >= KEYS_CARRIERS_LEAST && !level_names(&author->level, gossip->self->node->id);
}

void gossip_keys_keep(struct gossip *gossip, bool keep) { gossip->keys_kept = keep; }
