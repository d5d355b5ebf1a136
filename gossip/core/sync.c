#include "gossip/core/core.h"

#include <string.h>
#include <sys/param.h>

/* PROTOCOL.md 7.3: anti-entropy is what guarantees delivery. */

#define LONG_ANSWER_MS 2000
#define PAUSE_SHARE    32 /* the line rests for this part of a long answer's time */

static struct peer *log_peer(const struct gossip *gossip, size_t index) { return gossip->peers.list[index]; }

/* --- logs that lack something --- */

void sync_active(struct gossip *gossip, size_t index) {
    struct log *log = &log_peer(gossip, index)->log;
    if (log->active) return;
    uint32_t *grown = array_room(gossip->active, gossip->active_count, &gossip->active_capacity, sizeof *grown);
    if (!grown) {
        gossip->actions->failed = true;
        return;
    }
    gossip->active = grown;
    gossip->active[gossip->active_count++] = (uint32_t)index;
    log->active = true;
}

void sync_active_all(struct gossip *gossip) {
    gossip->active_count = 0;
    for (size_t i = 0; i < gossip->peers.count; i++) log_peer(gossip, i)->log.active = false;
    for (size_t i = 0; i < gossip->peers.count; i++) sync_active(gossip, i);
}

static void active_settle(struct gossip *gossip) {
    size_t kept = 0;
    for (size_t i = 0; i < gossip->active_count; i++) {
        struct log *log = &log_peer(gossip, gossip->active[i])->log;
        log->active =
            log->heard > log->head || log->get_link || log->missing_count > 0 || log->scan_from || log->scanning || log->rescan;
        if (log->active) gossip->active[kept++] = gossip->active[i];
    }
    gossip->active_count = kept;
}

void sync_heard(struct gossip *gossip, struct link *link, size_t index, uint64_t seq) {
    if (index >= link->log_count || !link->logs[index].common) return;
    struct log *log = &log_peer(gossip, index)->log;
    if (log->own && seq > log->head && !own_claimed(gossip, link, seq)) return;
    if (link->logs[index].heard < seq) link->logs[index].heard = seq;
    if (log->heard < seq) log->heard = seq;
    if (log->heard > log->head) sync_active(gossip, index);
}

void sync_settle(struct gossip *gossip, size_t index) {
    struct log *log = &log_peer(gossip, index)->log;
    uint64_t most = log->own ? own_claim_most(gossip) : log->head;
    if (log->heard <= log->head) return;
    for (size_t i = 0; !log->own && i < gossip->links.end; i++) {
        const struct link *link = &gossip->links.list[i];
        if (link->number == 0 || index >= link->log_count || !link->logs[index].common) continue;
        if (link->logs[index].heard > most) most = link->logs[index].heard;
    }
    log->heard = most;
}

void sync_unheard(struct gossip *gossip, struct link *link, size_t index) {
    if (index >= link->log_count) return;
    if (log_peer(gossip, index)->log.own) own_claim_over(gossip, link);
    link->logs[index].heard = 0; /* until it says so again */
    sync_settle(gossip, index);
}

void sync_unask(struct gossip *gossip, struct missing *missing) {
    struct link *link = links_find(&gossip->links, missing->asked_link);
    if (link) link->wants -= link->wants > 0;
    if (link) link->wants_bytes -= MIN(link->wants_bytes, missing->body.seal.payload_bytes);
    missing->asked_link = 0;
}

static struct link *best_for_entries(struct gossip *gossip, size_t index) {
    struct link *best = NULL;
    for (size_t i = 0; i < gossip->links.end; i++) {
        struct link *link = &gossip->links.list[i];
        if (!link_shares(link, index)) continue;
        if (link->logs[index].heard <= log_peer(gossip, index)->log.head || link->gets >= LIMIT_GETS_IN_FLIGHT) continue;
        /* Who kept his promises comes first; then who promises least: any of them has the next range, and a made-up head never wins. */
        if (!best || link->broken_answers < best->broken_answers ||
            (link->broken_answers == best->broken_answers && link->logs[index].heard < best->logs[index].heard))
            best = link;
    }
    return best;
}

void sync_pump_entries(struct gossip *gossip, size_t index) {
    struct peer *peer = log_peer(gossip, index);
    struct log *log = &peer->log;
    if (log_stopped(log) || log->get_link != 0 || log->heard <= log->head) return;
    if (peer->node->revoked && log->head >= peer->node->revoked_seq) return;
    if (!account_takes_entries(gossip, peer)) return; /* the tick asks again */
    struct link *link = best_for_entries(gossip, index);
    const uint8_t *tag = link ? link_tag_of_log(link, &gossip->peers, index) : NULL;
    struct buf *message = tag ? emit_buf(gossip) : NULL;
    if (!message) return;
    wire_get(message, tag, log->head + 1, log->own ? SYNC_OWN_BYTES : LIMIT_ENTRIES_BYTES);
    emit_send(gossip, link, message);
    log->get_link = link->number;
    log->get_ms = gossip->monotonic_ms;
    link->gets++;
    gossip_due(gossip, gossip->scan_due_ms);
}

/* `direct` payloads come from the author's agency. While the author is away, its siblings also ask readers, except for
   spares (log.h). */
static bool gives_direct(const struct gossip *gossip, const struct link *link, const struct peer *author,
                         const struct block_body *body) {
    const struct peer *peer = peers_find(&gossip->peers, link->node_id);
    if (!peer || peer->member == author->member) return peer != NULL;
    return author->member == gossip->self->member && author->slot < 0 && !log_spare(&author->log, body) &&
           features_full(features_read(link->instance_peer));
}

/* Answers come in order. So a link is asked for no more than it carries soon, and a small payload never waits behind much. */
static bool link_busy(const struct link *link, uint32_t bytes) {
    if (link->wants >= LIMIT_WANTS_IN_FLIGHT) return true;
    if (bytes <= LIMIT_SMALL_BYTES) return false;
    if (link->bulk_due_ms != 0 || link->wants == 0) return link->bulk_due_ms != 0;
    return link->wants + 1 >= LIMIT_WANTS_IN_FLIGHT ||
           link->wants_bytes > MAX(link->line_bytes_per_s * (LIMIT_WANT_AHEAD_MS + link->rtt_ms) / 1000, LIMIT_SMALL_BYTES);
}

/* The peer to ask for a payload: the one that offered it first, then one that has the entry. `silent`: also peers that say nothing of this log now: a
   peer whose answer was late is not heard until its heads differ from ours; and carriers. */
static struct link *best_for_payload(struct gossip *gossip, size_t index, const struct missing *missing, bool silent,
                                     bool *anyone) {
    const struct peer *author = log_peer(gossip, index);
    struct link *best = NULL;
    bool best_offered = false, direct = missing->body.carriage == CARRIAGE_DIRECT;
    *anyone = false;
    for (unsigned slot = 0; slot < gossip->links.end; slot++) {
        struct link *link = &gossip->links.list[slot];
        if (!link_shares(link, index)) continue;
        const bool carrier = direct && !gives_direct(gossip, link, author, &missing->body);
        if (carrier && !(silent && fetch_serves(gossip, link, author, missing))) continue;
        bool offered = link_set_has(&missing->offered_by, slot);
        /* The author did before anybody heard of it. */
        bool holds = carrier || (direct && (int)slot == author->slot) || link->logs[index].heard >= missing->seq ||
                     (silent && link->logs[index].heard == 0);
        if (!offered && (!holds || link_set_has(&missing->refused_by, slot) || link_set_has(&missing->silent_at, slot))) continue;
        *anyone = true;
        if (link_busy(link, missing->body.seal.payload_bytes)) continue;
        if (!best || (offered && !best_offered) || (offered == best_offered && link->wants < best->wants))
            best = link, best_offered = offered;
    }
    return best;
}

/* Nobody can give it now. Under pressure the place in the list is worth more than the memory of it: a scan finds it again. */
static void give_up(struct gossip *gossip, size_t index, struct missing *missing) {
    struct log *log = &log_peer(gossip, index)->log;
    if (log_spare(log, &missing->body) && !accept_keeps_spares(gossip, log_peer(gossip, index))) {
        log_missing_done(log, missing);
        return;
    }
    if (missing->retry_ms <= gossip->monotonic_ms && link_set_any(&missing->silent_at) && missing->silences < MISSING_SILENT_MAX) {
        missing->silences++;
        missing->soon = true;
        missing->retry_ms = gossip->monotonic_ms + MISSING_SILENT_MS;
    } else if (missing->retry_ms <= gossip->monotonic_ms) { /* else only one who offered it meanwhile was asked */
        link_set_add_all(&missing->refused_by, &missing->silent_at);
        const bool refused = link_set_any(&missing->refused_by);
        missing->retry_ms = gossip->monotonic_ms + (refused ? (uint64_t)MISSING_RETRY_MS << missing->tries : 1000);
        unsigned most = missing->body.carriage == CARRIAGE_DIRECT ? MISSING_TRIES_DIRECT : MISSING_TRIES_MAX;
        if (refused && missing->tries < most) missing->tries++;
    }
    if (missing->body.carriage == CARRIAGE_DIRECT) fetch_seek(gossip, log_peer(gossip, index), missing);
    if (block_has_keys(&missing->body, missing->seq) && missing->tries > 1) { /* most nodes have deleted it: gossip_keys_brief */
        log_peer(gossip, index)->wanted = gossip->wanted = true;
        carriers_want(gossip, log_peer(gossip, index));
    }
    if (log->scan_from != 0 && log_missing_live(log) > LIMIT_MISSING_PER_LOG / 2) {
        log->rescan = true;
        log_missing_done(log, missing);
    }
}

/* May somebody be asked for it now? Those who refused or were silent are asked again when its time has come, those who offer it at once. */
static bool askable(const struct gossip *gossip, struct missing *missing) {
    if (missing->done || missing->storing || missing->asked_link || gossip->no_room) return false;
    if (missing->retry_ms > gossip->monotonic_ms) return link_set_any(&missing->offered_by);
    if (missing->retry_ms == 0) return true;
    link_set_clear(&missing->silent_at);
    if (!missing->soon) link_set_clear(&missing->refused_by);
    missing->soon = false;
    missing->retry_ms = 0;
    return true;
}

void sync_offers(struct gossip *gossip, struct link *link) {
    const unsigned slot = links_slot(&gossip->links, link);
    for (size_t k = 0; k < gossip->active_count; k++) {
        size_t index = gossip->active[k];
        struct log *log = &log_peer(gossip, index)->log;
        if (!link_shares(link, index)) continue;
        for (size_t i = 0; i < log->missing_count; i++) {
            fetch_author_met(gossip, link, log_peer(gossip, index), &log->missing[i]);
            if (log->missing[i].tries > 0 && log->missing[i].seq <= link->logs[index].heard)
                link_set_add(&log->missing[i].offered_by, slot);
        }
        log->missing_unasked = 0;
        sync_pump_payloads(gossip, index);
    }
}

void gossip_direct_again(struct gossip *gossip, const uint8_t node_id[static NODE_ID_BYTES]) {
    struct peer *peer = peers_find(&gossip->peers, node_id);
    for (size_t i = 0; peer && i < peer->log.missing_count; i++) {
        struct missing *missing = &peer->log.missing[i];
        if (missing->body.carriage == CARRIAGE_DIRECT) missing->retry_ms = MIN(missing->retry_ms, gossip->monotonic_ms);
    }
}

/* The WANTs that are being put together, one for each link. */
struct wanting {
    struct want {
        struct link *link;
        uint32_t count;
        struct wire_pair pairs[LIMIT_WANTS_IN_FLIGHT];
    } wants[OVERLAY_LINKS_HIGH];
    size_t count;
};

static void wanting_send(struct gossip *gossip, struct wanting *wanting) {
    for (size_t i = 0; i < wanting->count; i++) {
        struct buf *message = emit_buf(gossip);
        if (!message) continue;
        wire_want(message, wanting->wants[i].pairs, wanting->wants[i].count);
        emit_send(gossip, wanting->wants[i].link, message);
    }
    wanting->count = 0;
}

/* The place for one more payload that is asked of this link. */
static struct wire_pair *wanting_add(struct gossip *gossip, struct wanting *wanting, struct link *link) {
    for (size_t i = 0; i < wanting->count; i++)
        if (wanting->wants[i].link == link) return &wanting->wants[i].pairs[wanting->wants[i].count++];
    if (wanting->count == countof(wanting->wants)) wanting_send(gossip, wanting);
    struct want *want = &wanting->wants[wanting->count++];
    *want = (struct want){.link = link, .count = 1};
    return &want->pairs[0];
}

/* False: all who have the payload are busy, and an answer comes back here. */
static bool payload_ask(struct gossip *gossip, size_t index, struct missing *missing, struct wanting *wanting) {
    bool anyone = false;
    struct link *link = best_for_payload(gossip, index, missing, false, &anyone);
    if (!link && !anyone) link = best_for_payload(gossip, index, missing, true, &anyone);
    if (!link) {
        if (!anyone) give_up(gossip, index, missing);
        return !anyone;
    }
    if (missing->body.carriage == CARRIAGE_DIRECT && !gives_direct(gossip, link, log_peer(gossip, index), &missing->body)) {
        fetch_begin(gossip, link, log_peer(gossip, index), missing);
    } else {
        struct wire_pair *pair = wanting_add(gossip, wanting, link);
        const uint8_t *tag = link_tag_of_log(link, &gossip->peers, index);
        if (tag) memcpy(pair->tag, tag, WIRE_TAG_BYTES);
        pair->number = missing->seq;
    }
    missing->asked_link = link->number;
    missing->asked_ms = gossip->monotonic_ms;
    if (link->wants++ == 0) link->wanted_bytes = link->wants_bytes = 0;
    link->wanted_bytes = MAX(link->wanted_bytes, missing->body.seal.payload_bytes);
    link->wants_bytes += missing->body.seal.payload_bytes;
    return true;
}

/* Asks for the small payloads first. If the list is compacted meanwhile, the search begins again behind `seen`. */
static void small_ask(struct gossip *gossip, size_t index, struct wanting *wanting) {
    struct log *log = &log_peer(gossip, index)->log;
    uint64_t seen = 0;
    for (size_t at = log->missing_unasked; at < log->missing_count; at++) {
        struct missing *missing = &log->missing[at];
        const size_t count = log->missing_count;
        if (missing->seq <= seen || missing->body.seal.payload_bytes > LIMIT_SMALL_BYTES || !askable(gossip, missing)) continue;
        seen = missing->seq;
        if (!accept_full(gossip, index, missing) && !payload_ask(gossip, index, missing, wanting)) return;
        if (log->missing_count != count) at = SIZE_MAX;
    }
}

void sync_pump_payloads(struct gossip *gossip, size_t index) {
    struct log *log = &log_peer(gossip, index)->log;
    struct wanting wanting;
    if (log->missing_unasked >= log->missing_count || !account_has_time(gossip, log_peer(gossip, index))) return;
    wanting.count = 0;
    small_ask(gossip, index, &wanting);
    while (log->missing_unasked < log->missing_count) {
        struct missing *missing = &log->missing[log->missing_unasked];
        if (!askable(gossip, missing)) {
            log->missing_unasked++;
            continue;
        }
        /* Noted while there was room: what was stored since counts. The list may be compacted, and then this place is another row's. */
        if (accept_full(gossip, index, missing)) continue;
        const size_t place = log->missing_unasked++;
        if (payload_ask(gossip, index, missing, &wanting)) continue;
        log->missing_unasked = place;
        break;
    }
    wanting_send(gossip, &wanting);
}

void sync_pump_all(struct gossip *gossip) {
    for (size_t k = 0; k < gossip->active_count; k++) {
        size_t i = gossip->active[k];
        sync_pump_entries(gossip, i);
        accept_scan(gossip, i);
        sync_pump_payloads(gossip, i);
    }
}

void sync_pump_others(struct gossip *gossip, size_t index) {
    size_t count = gossip->active_count, at = 0;
    while (at < count && gossip->active[at] != index) at++;
    for (size_t k = 1; k <= count; k++) {
        size_t i = gossip->active[(at + k) % count];
        const struct log *log = &log_peer(gossip, i)->log;
        if (log->heard > log->head) sync_pump_entries(gossip, i);
        if (log_missing_live(log) > 0) sync_pump_payloads(gossip, i);
    }
}

static void broken(struct gossip *gossip, uint32_t number) {
    struct link *link = links_find(&gossip->links, number);
    if (!link) return;
    link->broken_answers++;
    link->broken_row++;
    link->owes = true;
}

void sync_line_measure(struct gossip *gossip, struct link *link, uint64_t asked_ms, size_t bytes) {
    uint64_t since = link->answered_ms > asked_ms ? link->answered_ms : asked_ms, took_ms = gossip->monotonic_ms - since;
    if (bytes < LINE_SAMPLE_BYTES) return; /* that is the way there and back */
    /* Entries have queued behind a long answer. They come in first, or their small payloads would wait for the next one too. */
    if (took_ms >= LONG_ANSWER_MS) {
        link->bulk_due_ms = gossip->monotonic_ms + MIN(took_ms / PAUSE_SHARE, LIMIT_WANT_AHEAD_MS);
        gossip_due(gossip, link->bulk_due_ms);
    }
    uint64_t rate = bytes * 1000 / (took_ms ? took_ms : 1);
    if (rate < LIMIT_LINE_LEAST) rate = LIMIT_LINE_LEAST;
    /* Slower is believed at once, faster by and by. */
    bool slower = link->line_bytes_per_s == 0 || rate < link->line_bytes_per_s;
    link->line_bytes_per_s = slower ? rate : link->line_bytes_per_s + (rate - link->line_bytes_per_s) / 4;
}

/* Broken is a promise when the link gave nothing at all for so long, or this one not for very long. The line is given the time that the
   largest message takes. While bytes keep coming, it is taken for the slowest line that is served. */
static bool overdue(struct gossip *gossip, uint32_t number, uint64_t asked_ms, uint64_t bytes) {
    uint64_t now = gossip->monotonic_ms;
    const struct link *link = links_find(&gossip->links, number);
    uint64_t since = link && link->answered_ms > asked_ms ? link->answered_ms : asked_ms;
    uint64_t rate = link && link->line_bytes_per_s ? link->line_bytes_per_s : LIMIT_LINE_BYTES_PER_S;
    if (link && link->wants > 0 && link->wanted_bytes > bytes) bytes = link->wanted_bytes;
    if (link && link->receiving_ms > since && now - link->receiving_ms <= LIMIT_ANSWER_MS)
        return now - asked_ms > LIMIT_ANSWER_LAST_MS + (link->wants_bytes + LIMIT_ENTRIES_BYTES) * 1000 / LIMIT_LINE_RECEIVING;
    uint64_t line_ms = bytes * 1000 / rate;
    return now - since > LIMIT_ANSWER_MS + line_ms || now - asked_ms > LIMIT_ANSWER_LAST_MS + LIMIT_WANTS_IN_FLIGHT * line_ms;
}

/* Promises that were not kept: ask somebody else. */
static void answers_check(struct gossip *gossip, size_t index) {
    struct log *log = &log_peer(gossip, index)->log;
    /* A claim of our own log holds up publishing: no other answer excuses it. */
    const struct link *asked = links_find(&gossip->links, log->get_link);
    uint64_t range = asked && asked->line_bytes_per_s ? LIMIT_ENTRIES_BYTES : 0;
    /* What was asked of the link later has come: this answer was lost, however slow the line is. */
    bool lost = asked && (asked->gets_passed_ms > log->get_ms || asked->passed_ms > log->get_ms);
    bool late = log->own || lost ? gossip->monotonic_ms - log->get_ms > LIMIT_ANSWER_MS
                                 : overdue(gossip, log->get_link, log->get_ms, range);
    if (log->get_link && late) {
        struct link *link = links_find(&gossip->links, log->get_link);
        broken(gossip, log->get_link);
        log->get_link = 0;
        if (link) link->gets -= link->gets > 0;
        /* A claim of our own log stands until its time is used up, and is asked for again: OWN_CLAIM_MS. */
        if (link && !log->own) sync_unheard(gossip, link, index);
    }
    for (size_t i = 0; i < log->missing_count; i++) {
        struct missing *missing = &log->missing[i];
        if (missing->done || missing->storing) continue;
        if (missing->body.expires_ms <= gossip->now_ms) {
            /* Nobody keeps it any longer. */
            sync_unask(gossip, missing);
            missing->done = true;
            log->missing_done++;
            continue;
        }
        if (!missing->asked_link) continue;
        struct link *link = links_find(&gossip->links, missing->asked_link);
        bool passed = link && link->passed_ms > missing->asked_ms && gossip->monotonic_ms - missing->asked_ms > LIMIT_ANSWER_MS;
        if (!passed && !overdue(gossip, missing->asked_link, missing->asked_ms, missing->body.seal.payload_bytes)) continue;
        broken(gossip, missing->asked_link);
        if (link) link_set_add(&missing->silent_at, links_slot(&gossip->links, link));
        if (link) link_set_remove(&missing->offered_by, links_slot(&gossip->links, link));
        sync_unask(gossip, missing);
    }
    log->missing_unasked = 0;
    if (log->rescan && log->scan_from == 0 && !log->scanning) log->rescan = false, log_scan_want(log, 1, log->head);
}

/* PROTOCOL.md 7.3: a digest to one random link now and then. */
static void digest_due(struct gossip *gossip) {
    uint16_t open[LIMIT_LINKS];
    size_t count = 0;
    for (size_t i = 0; i < gossip->links.end; i++) {
        struct link *link = &gossip->links.list[i];
        if (link_open(link) && link->generation_heard) open[count++] = (uint16_t)i;
    }
    if (count > 0) tell_digest(gossip, &gossip->links.list[open[random_below(&gossip->random, count)]], true);
    gossip->sync_due_ms = gossip->monotonic_ms + SYNC_INTERVAL_MS * 3 / 4 + random_below(&gossip->random, SYNC_INTERVAL_MS / 2);
}

void sync_tick(struct gossip *gossip) {
    for (size_t i = 0; i < gossip->links.end; i++) {
        struct link *link = &gossip->links.list[i];
        if (link_open(link) && link->bulk_due_ms > gossip->monotonic_ms) {
            gossip_due(gossip, link->bulk_due_ms);
        } else if (link->bulk_due_ms) {
            link->bulk_due_ms = 0;
            sync_pump_all(gossip);
        }
        if (link_open(link) && link->trust_due_ms) {
            if (link->trust_due_ms <= gossip->monotonic_ms) tell_trust(gossip, link);
            if (link->trust_due_ms) gossip_due(gossip, link->trust_due_ms);
        }
        if (link_open(link) && link->digest_due_ms) {
            bool due = link->digest_due_ms <= gossip->monotonic_ms;
            if (due) link->digest_due_ms = 0, tell_digest(gossip, link, true);
            if (!due) gossip_due(gossip, link->digest_due_ms);
        }
        if (link_open(link) && link->held_wanted && !link->trust_due_ms) tell_sums(gossip, link, true);
        link->held_wanted = false;
        if (!link_open(link) || !link->heads_due_ms) continue;
        if (link->heads_due_ms <= gossip->monotonic_ms) tell_heads(gossip, link, 0, 0);
        if (link->heads_due_ms) gossip_due(gossip, link->heads_due_ms);
    }
    if (gossip->sync_due_ms <= gossip->monotonic_ms) digest_due(gossip);
    if (gossip->scan_due_ms <= gossip->monotonic_ms) {
        for (size_t k = 0; k < gossip->active_count; k++) answers_check(gossip, gossip->active[k]);
        dispute_tick(gossip);
        own_claims_age(gossip);
        sync_pump_all(gossip);
        active_settle(gossip);
        gossip->scan_due_ms = gossip->monotonic_ms + 1000;
    }
    gossip_due(gossip, gossip->sync_due_ms);
    gossip_due(gossip, gossip->scan_due_ms);
}
