#include "gossip/core/core.h"

#include "crypto/units.h"

/* PROTOCOL.md 9.1: tracks the disk and processor time that each agency costs this node. All decisions to accept or defer an
   agency's data because of its cost are here. */

static struct member *member_of(const struct gossip *gossip, const struct peer *peer) {
    return gossip->peers.members[peer->member];
}

static uint64_t stored_bytes(const struct member *member) {
    return member->entry_bytes + member->payload_bytes + member->object_bytes;
}

/* --- processor time --- */

bool account_has_time(const struct gossip *gossip, const struct peer *peer) {
    return !allowance_spent(&member_of(gossip, peer)->work, gossip->limits.work_us, gossip->monotonic_ms);
}

static void work_charge(struct gossip *gossip, struct member *member, uint64_t us) {
    if (member != gossip->peers.members[0]) allowance_charge(&member->work, gossip->limits.work_us, gossip->monotonic_ms, us);
}

/* --- disk --- */

bool account_has_room(const struct gossip *gossip, const struct peer *peer, uint64_t bytes) {
    const struct member *member = member_of(gossip, peer);
    if (peer->member == 0) return true;
    if (gossip->payload_quota_bytes != 0 && member->payload_bytes + bytes > gossip->payload_quota_bytes) return false;
    return gossip->limits.disk_bytes == 0 || stored_bytes(member) + bytes <= gossip->limits.disk_bytes;
}

/* --- entries --- */

bool account_takes_entries(const struct gossip *gossip, const struct peer *peer) {
    if (gossip->monotonic_ms < peer->log.resume_ms || !account_has_time(gossip, peer)) return false;
    return !allowance_spent(&member_of(gossip, peer)->entries, gossip->limits.entry_bytes, gossip->monotonic_ms);
}

/* True if the entry is more than a day old, and therefore exempt from the daily allowance: a new node, or one that was away,
   fetches the entries of many days at once. The author chooses the dates, so this exemption ends for good when the total size of
   the member's entries exceeds the payload quota. */
static bool is_history(const struct gossip *gossip, const struct member *member, const struct entry *entry) {
    const bool old = gossip->now_ms > DAY_MS && entry->time_ms < gossip->now_ms - DAY_MS;
    return old && member->entry_bytes <= gossip->payload_quota_bytes;
}

void account_entry(struct gossip *gossip, struct peer *peer, const struct entry *entry) {
    struct member *member = member_of(gossip, peer);
    peer->log.entry_bytes += entry->size;
    member->entry_bytes += entry->size;
    if (peer->member == 0) return;
    /* The key process tries to decrypt entries with epochs or ML-KEM ciphertexts. Its processor time is not measured, so charge the
       author a fixed cost. */
    if (entry->type == ENTRY_EPOCH || entry->type == ENTRY_KEM_TEXTS) work_charge(gossip, member, COST_OPENING_US);
    if (is_history(gossip, member, entry)) return;
    allowance_charge(&member->entries, gossip->limits.entry_bytes, gossip->monotonic_ms, entry->size);
    /* The log whose entry exceeded the agency's allowance is paused twice as long as the logs of the agency's other nodes, so that
       one flooding node cannot starve the others. */
    const uint64_t wait_ms = allowance_wait_ms(&member->entries, gossip->limits.entry_bytes, gossip->monotonic_ms);
    if (wait_ms > 0) peer->log.resume_ms = gossip->monotonic_ms + 2 * wait_ms;
}

void account_signature(struct gossip *gossip, const struct peer *author) {
    work_charge(gossip, member_of(gossip, author), COST_SIGNATURE_US);
}

/* --- chains --- */

bool account_takes_chain(const struct gossip *gossip, const struct peer *sender) {
    return account_has_time(gossip, sender) || gossip->monotonic_ms >= sender->chain_next_ms;
}

void account_chain(struct gossip *gossip, struct peer *sender, struct member *subject, const struct chain_work *work) {
    /* The time for verifying a received chain is charged to the agency that the chain describes if it changed our stored copy, and
       otherwise to the agency that sent it. */
    struct member *payer = work->changed ? subject : member_of(gossip, sender);
    work_charge(gossip, payer, work->signatures * COST_SIGNATURE_US * (work->longer ? 1 : COST_CHAIN_PASSES));
    /* If the sender's allowance of processor time is used up, pause chains from that node only, not from its whole agency.
       Otherwise a stolen node could delay the sibling that brings its revocation. */
    if (!work->longer && !account_has_time(gossip, sender)) sender->chain_next_ms = gossip->monotonic_ms + CHAIN_PAUSE_MS;
}

/* --- queries and reports for the engine --- */

static bool strained(const struct gossip *gossip, const struct member *member, bool work) {
    return work ? allowance_strained(&member->work, gossip->limits.work_us, gossip->monotonic_ms)
                : allowance_strained(&member->entries, gossip->limits.entry_bytes, gossip->monotonic_ms);
}

bool account_slows(const struct gossip *gossip, const struct peer *peer) {
    const struct member *member = member_of(gossip, peer);
    const bool ended = log_stopped(&peer->log) || (peer->node->revoked && peer->log.head >= peer->node->revoked_seq);
    const bool behind = peer->log.heard > peer->log.head && !ended;
    if (behind && strained(gossip, member, false)) return true;
    return (behind || log_missing_live(&peer->log) > 0) && strained(gossip, member, true);
}

void gossip_charge(struct gossip *gossip, const uint8_t node_id[static NODE_ID_BYTES], struct gossip_cost cost) {
    const struct peer *peer = peers_find(&gossip->peers, node_id);
    if (!peer || peer->member == 0) return;
    work_charge(gossip, member_of(gossip, peer), cost.work_us);
    allowance_charge(&member_of(gossip, peer)->entries, gossip->limits.entry_bytes, gossip->monotonic_ms, cost.entry_bytes);
}

void gossip_stored(struct gossip *gossip, const uint8_t node_id[static NODE_ID_BYTES], struct gossip_stored stored) {
    struct peer *peer = peers_find(&gossip->peers, node_id);
    if (!peer) return;
    struct member *member = member_of(gossip, peer);
    member->entry_bytes = member->entry_bytes - peer->log.entry_bytes + stored.entry_bytes;
    member->object_bytes = member->object_bytes - peer->log.object_bytes + stored.object_bytes;
    peer->log.entry_bytes = stored.entry_bytes;
    peer->log.object_bytes = stored.object_bytes;
}

void gossip_account(const struct gossip *gossip, size_t index, struct gossip_account *out) {
    const struct member *member = gossip->peers.members[index];
    const uint64_t now_ms = gossip->monotonic_ms;
    *out = (struct gossip_account){.entry_bytes = member->entry_bytes,
                                   .payload_bytes = member->payload_bytes,
                                   .object_bytes = member->object_bytes,
                                   .payloads_refused = member->payloads_refused,
                                   .used = {.entry_bytes = allowance_used(&member->entries, gossip->limits.entry_bytes, now_ms),
                                            .work_us = allowance_used(&member->work, gossip->limits.work_us, now_ms)}};
    if (!member->entries.reached && !member->work.reached) return;
    bool waits = false;
    for (size_t i = 0; i < member->agency->node_count && !waits; i++) {
        const struct peer *peer = peers_find(&gossip->peers, member->agency->nodes[i].id);
        waits = peer && account_slows(gossip, peer);
    }
    out->entries_spent =
        allowance_spent(&member->entries, gossip->limits.entry_bytes, now_ms) || (waits && strained(gossip, member, false));
    out->work_spent = allowance_spent(&member->work, gossip->limits.work_us, now_ms) || (waits && strained(gossip, member, true));
}
