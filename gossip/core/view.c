#include "gossip/core/core.h"

#include <string.h>

/* What status shows: copies, so that nobody outside holds on to the core's memory. */

size_t gossip_log_count(const struct gossip *gossip) { return gossip->peers.count; }

void gossip_log_view(const struct gossip *gossip, size_t index, struct gossip_log_view *out) {
    const struct peer *peer = gossip->peers.list[index];
    *out = (struct gossip_log_view){.head = peer->log.head,
                                    .head_durable = peer->log.durable,
                                    .head_heard = peer->log.heard,
                                    .missing = log_missing_awaited(&peer->log),
                                    .refused = gossip->peers.members[peer->member]->payloads_refused,
                                    .frozen = peer->log.frozen,
                                    .fork_seq = peer->log.fork ? peer->log.fork->seq : 0,
                                    .own = peer->log.own,
                                    .pathless = peer->pathless,
                                    .missing_direct = log_missing_direct(&peer->log),
                                    .sought_ms = log_sought_ms(&peer->log),
                                    .linked = peer->slot >= 0,
                                    .slowed = account_slows(gossip, peer)};
    memcpy(out->agency_id, gossip->peers.members[peer->member]->agency->id, AGENCY_ID_BYTES);
    memcpy(out->node_id, peer->node->id, NODE_ID_BYTES);
}

bool gossip_log_find(const struct gossip *gossip, const uint8_t node_id[static NODE_ID_BYTES], struct gossip_log_view *out) {
    const struct peer *peer = peers_find(&gossip->peers, node_id);
    if (!peer) return false;
    gossip_log_view(gossip, peers_index(&gossip->peers, peer), out);
    return true;
}

uint64_t gossip_first_awaited(const struct gossip *gossip, const uint8_t node_id[static NODE_ID_BYTES]) {
    const struct peer *peer = peers_find(&gossip->peers, node_id);
    if (!peer || peer->log.scanning || peer->log.rescan) return 0;
    const uint64_t unlisted = peer->log.scan_from != 0 ? peer->log.scan_from : UINT64_MAX;
    for (size_t i = 0; i < peer->log.missing_count && peer->log.missing[i].seq < unlisted; i++)
        if (log_awaits(&peer->log, &peer->log.missing[i])) return peer->log.missing[i].seq;
    return unlisted;
}

bool gossip_recalled(const struct gossip *gossip, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq) {
    const struct peer *peer = peers_find(&gossip->peers, node_id);
    return peer && recalled_has(&peer->log.recalled, seq);
}

bool gossip_retracted(const struct gossip *gossip, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq) {
    const struct peer *peer = peers_find(&gossip->peers, node_id);
    return peer && peer->node->revoked && seq > peer->node->revoked_seq;
}

static struct link *link_at(const struct gossip *gossip, size_t index) {
    return index < gossip->links.count ? &gossip->links.list[gossip->links.taken[index]] : nullptr;
}

uint32_t gossip_features(const struct gossip *gossip) { return features_read(gossip->instance); }

size_t gossip_link_count(const struct gossip *gossip) { return gossip->links.count; }

static uint64_t clock_of(const struct gossip *gossip, const struct link *link) {
    uint64_t told_ms = features_time_ms(link->instance_peer);
    return told_ms ? told_ms + (gossip->monotonic_ms - link->hello_ms) : 0;
}

bool gossip_link_carries(const struct gossip *gossip, size_t index, const uint8_t node_id[static NODE_ID_BYTES]) {
    const struct link *link = link_at(gossip, index);
    const struct peer *peer = peers_find(&gossip->peers, node_id);
    return link && peer && link_shares(link, peers_index(&gossip->peers, peer));
}

void gossip_link_view(const struct gossip *gossip, size_t index, struct gossip_link_view *out) {
    const struct link *link = link_at(gossip, index);
    *out = (struct gossip_link_view){0};
    if (!link) return;
    *out = (struct gossip_link_view){.link = link->number,
                                     .outbound = link->outbound,
                                     .open = link->state == LINK_OPEN,
                                     .since_ms = link->since_ms,
                                     .messages_in = link->messages_in,
                                     .bytes_in = link->bytes_in,
                                     .messages_out = link->messages_out,
                                     .bytes_out = link->bytes_out,
                                     .pushes_dropped = link->pushes_dropped,
                                     .broken_answers = link->broken_answers,
                                     .ignored_tags = link->ignored_tags,
                                     .unknown_in = link->unknown_in,
                                     .features = features_read(link->instance_peer),
                                     .clock_ms = clock_of(gossip, link),
                                     .copies_in = link->copies_in,
                                     .announces_in = link->announces_in,
                                     .grafts_out = link->grafts_out,
                                     .prunes_out = link->prunes_out,
                                     .charge = link_charge(link),
                                     .eager_in = link->eager_in,
                                     .eager_out = link->eager_out,
                                     .probe = link->probe,
                                     .piped = link->piped,
                                     .rtt_ms = link->rtt_ms};
    memcpy(out->node_id, link->node_id, NODE_ID_BYTES);
    const struct peer *peer = peers_find(&gossip->peers, link->node_id);
    if (peer) memcpy(out->agency_id, gossip->peers.members[peer->member]->agency->id, AGENCY_ID_BYTES);
}

bool gossip_link_lacks(struct gossip *gossip, size_t index, uint64_t lacks[static LACK_KINDS + 1]) {
    struct link *link = link_at(gossip, index);
    uint64_t sums[LACK_KINDS + 1], all = 0;
    memset(lacks, 0, (LACK_KINDS + 1) * sizeof *lacks);
    for (size_t i = 0; link && link->lacks_count > 0 && i < link->log_count; i++) {
        if (gossip->peers.list[i]->member != 0) continue;
        (void)lacks_heard(gossip, link, i, sums);
        for (size_t why = 0; why <= LACK_KINDS; why++) lacks[why] += sums[why], all += sums[why];
    }
    return all > 0;
}

void gossip_peer_view(const struct gossip *gossip, size_t index, struct gossip_peer_view *out) {
    const struct peer *peer = gossip->peers.list[index];
    const struct agency_term term = agency_node_term(peer->node, gossip->now_ms);
    *out = (struct gossip_peer_view){.self = peer == gossip->self,
                                     .linked = peer->slot >= 0,
                                     .dialling = peer->dial_link != 0,
                                     .revoked = peer->node->revoked,
                                     .reachable = peer->node->endpoint_count > 0,
                                     .not_before_ms = term.not_before_ms,
                                     .not_after_ms = term.not_after_ms,
                                     .refused_until_ms = peer->refused_until_ms,
                                     .dial_next_ms = peer->dial_next_ms,
                                     .misdeed = peer->misdeed,
                                     .misdeed_ms = peer->misdeed_ms,
                                     .misdeeds = peer->misdeeds};
    memcpy(out->agency_id, gossip->peers.members[peer->member]->agency->id, AGENCY_ID_BYTES);
    memcpy(out->node_id, peer->node->id, NODE_ID_BYTES);
}

size_t gossip_direct_count(const struct gossip *gossip, uint64_t *forgotten) {
    *forgotten = gossip->direct.forgotten;
    return gossip->direct.count;
}

void gossip_direct_view(const struct gossip *gossip, size_t index, struct gossip_direct_view *out) {
    const struct direct_block *block = &gossip->direct.list[index];
    *out = (struct gossip_direct_view){.seq = block->seq,
                                       .since_ms = block->since_ms,
                                       .readers_all = block->readers_all,
                                       .waiting = block->count,
                                       .readers = (const uint8_t(*)[NODE_ID_BYTES])block->readers};
}

size_t gossip_agency_count(const struct gossip *gossip) { return gossip->peers.member_count; }

const struct agency *gossip_agency(const struct gossip *gossip, size_t index) { return gossip->peers.members[index]->agency; }

bool gossip_node_confirmed(const struct gossip *gossip, const uint8_t node_id[static NODE_ID_BYTES]) {
    const struct peer *peer = peers_find(&gossip->peers, node_id);
    return peer && (peer->confirmed || peer->member == 0);
}

void gossip_confirmed_only(struct gossip *gossip, bool only) { gossip->confirmed_only = only; }

bool gossip_node_waits(const struct gossip *gossip, const uint8_t node_id[static NODE_ID_BYTES]) {
    return gossip->confirmed_only && !gossip_node_confirmed(gossip, node_id);
}

bool gossip_node_withdrawn(const struct gossip *gossip, const uint8_t node_id[static NODE_ID_BYTES]) {
    const struct peer *peer = peers_find(&gossip->peers, node_id);
    return !peer || peer->node->revoked || gossip_agency_split(gossip, peer->member);
}

bool gossip_speaks_for(const struct gossip *gossip, const uint8_t lost[static NODE_ID_BYTES],
                       const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq) {
    const struct peer *writer = peers_find(&gossip->peers, lost), *speaker = peers_find(&gossip->peers, node_id);
    if (!writer || !speaker || writer->member != speaker->member) return false;
    const struct agency_node *node = speaker->node;
    if (node->revoked && seq > (node->suspended ? node->suspended_seq : node->revoked_seq)) return false;
    const struct member *member = gossip->peers.members[writer->member];
    return member->agency->chartered && !member->rival && !gossip_node_waits(gossip, node_id);
}

bool gossip_gives_back(const struct gossip *gossip, const uint8_t author[static NODE_ID_BYTES],
                       const uint8_t node_id[static NODE_ID_BYTES]) {
    const struct peer *asker = peers_find(&gossip->peers, node_id);
    return asker && !asker->node->revoked && gossip_speaks_for(gossip, author, node_id, 0);
}

bool gossip_agency_split(const struct gossip *gossip, size_t index) { return gossip->peers.members[index]->rival != NULL; }

struct bytes gossip_agency_chain(const struct gossip *gossip, size_t index) {
    return gossip->peers.members[index]->chain;
}

const struct prekey *gossip_prekey(const struct gossip *gossip, const uint8_t node_id[static NODE_ID_BYTES]) {
    const struct peer *peer = peers_find(&gossip->peers, node_id);
    return peer && peer->prekey_known ? &peer->prekey : NULL;
}

bool gossip_caught_up(const struct gossip *gossip) {
    uint64_t payloads;
    for (size_t i = 0; i < gossip->peers.count; i++)
        if (account_slows(gossip, gossip->peers.list[i])) return false;
    return gossip_entries_here(gossip, &payloads) && payloads == 0;
}

bool gossip_entries_here(const struct gossip *gossip, uint64_t *payloads) {
    *payloads = 0;
    for (size_t i = 0; i < gossip->peers.count; i++) {
        const struct log *log = &gossip->peers.list[i]->log;
        if ((log->frozen && !log_fronting(log)) || account_slows(gossip, gossip->peers.list[i])) continue;
        const struct agency_node *node = gossip->peers.list[i]->node;
        uint64_t end = node->revoked && log->heard > node->revoked_seq ? node->revoked_seq : log->heard;
        if (log->frozen && end >= log->fork->seq) end = log->fork->seq - 1;
        if (end > log->head || log->scan_from || log->scanning) return false;
        *payloads += log_missing_awaited(log);
    }
    return true;
}

bool gossip_payload_coming(const struct gossip *gossip, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq) {
    struct peer *peer = peers_find(&gossip->peers, node_id);
    if (!peer || seq > peer->log.durable || peer->log.scan_from || peer->log.scanning) return true;
    const struct missing *missing = log_missing_find(&peer->log, seq);
    return missing && (missing->storing || missing->tries == 0);
}

const uint8_t *gossip_dial_key(const struct gossip *gossip, uint32_t link) {
    for (size_t i = 0; link != 0 && i < gossip->peers.count; i++)
        if (gossip->peers.list[i]->dial_link == link) return gossip->peers.list[i]->node->curve_public;
    return NULL;
}
