#include "gossip/core/core.h"

#include "crypto/hash.h"

#include <string.h>

/* PROTOCOL.md 7.6: an author hands a payload to a carrier, and the carrier gives it to whoever shows its ticket. The caller
   remembers what was handed and what is kept; the core moves the payloads. The reader's side is fetch.c. */

void keep_ticket(uint8_t out[static WIRE_TICKET_BYTES], const uint8_t key[static 32], const uint8_t carrier[static NODE_ID_BYTES]) {
    uint8_t hash[HASH_BYTES];
    hash_derive(hash, key, "comity-carry", bytes_of(carrier, NODE_ID_BYTES));
    memcpy(out, hash, WIRE_TICKET_BYTES);
}

static void keep_send(struct gossip *gossip, struct link *link, size_t index, uint64_t seq, const uint8_t *ticket, bool wide) {
    const uint8_t *tag = link && link_shares(link, index) ? link_tag_of_log(link, &gossip->peers, index) : nullptr;
    struct buf *message = tag ? emit_buf(gossip) : nullptr;
    if (!message) return;
    wire_keep(message, tag, seq, bytes_of(ticket, ticket ? WIRE_TICKET_BYTES : 0), wide);
    emit_send(gossip, link, message);
}

/* --- the author --- */

void keep_hand(struct gossip *gossip, const struct event *event) {
    uint8_t ticket[WIRE_TICKET_BYTES];
    struct link *link = carriers_link_of(gossip, peers_find(&gossip->peers, event->hand.node_id));
    if (event->hand.key) keep_ticket(ticket, event->hand.key, event->hand.node_id);
    keep_send(gossip, link, gossip->self->index, event->hand.seq, event->hand.key ? ticket : nullptr, event->hand.wide);
}

void keep_remind(struct gossip *gossip, const struct event *event) {
    struct peer *reader = peers_find(&gossip->peers, event->hand.node_id);
    if (reader && reader->slot < 0) pipes_need(gossip, reader, gossip->monotonic_ms + PIPE_NEED_MS);
    if (reader && reader->slot >= 0) push_have_to(gossip, &gossip->links.list[reader->slot], gossip->self->index, event->hand.seq);
}

void keep_held(struct gossip *gossip, const struct link *link, uint64_t seq, bool refused) {
    const struct peer *peer = overlay_peer(gossip, link);
    if (!peer) return;
    struct action *action = emit(gossip, ACTION_HELD);
    action->held.node_id = peer->node->id;
    action->held.seq = seq;
    action->held.refused = refused;
}

/* --- the carrier --- */

enum err recv_keep(struct gossip *gossip, struct link *link, struct message *message) {
    const uint64_t seq = message->keep.seq;
    const uint8_t *ticket = message->keep.ticket.data;
    if (!carriers_link(gossip, link)) return recv_unknown(gossip, link, message);
    if (!bucket_take(&link->announcements, gossip->monotonic_ms, 1, LIMIT_RATE_ANNOUNCE_PER_S, LIMIT_RATE_ANNOUNCE_BURST))
        return OK;
    const int index = link_log_of_tag(link, &gossip->peers, message->keep.tag);
    struct peer *author = index >= 0 && link->logs[index].common ? gossip->peers.list[index] : nullptr;
    if (author == gossip->self && !ticket) keep_held(gossip, link, seq, true);
    if (!author || author != overlay_peer(gossip, link)) return OK;
    if (ticket && (!gossip_carries_for(gossip, author->node->id) || seq > author->log.head || gossip->no_room)) {
        if (link->queued_bytes <= LIMIT_LINK_QUEUE_BYTES) keep_send(gossip, link, author->index, seq, nullptr, false);
        return OK;
    }
    struct missing *missing = ticket ? nullptr : log_missing_find(&author->log, seq);
    if (missing && !missing->storing && log_spare(&author->log, &missing->body) && !accept_keeps_spares(gossip, author)) {
        sync_unask(gossip, missing);
        log_missing_done(&author->log, missing);
    }
    struct action *action = emit(gossip, ACTION_KEEP);
    action->keep.node_id = author->node->id;
    action->keep.seq = seq;
    action->keep.ticket = ticket;
    action->keep.wide = message->keep.wide;
    return OK;
}

void keep_take(struct gossip *gossip, const struct event *event) {
    struct peer *author = peers_find(&gossip->peers, event->keep.node_id);
    struct link *link = carriers_link_of(gossip, author);
    const struct block_body *body = event->keep.body;
    const uint64_t seq = event->keep.seq;
    if (!link) return; /* the author asks again */
    if (body && event->keep.present) {
        push_acknowledge(gossip, author->index, seq);
        if (event->keep.wide) push_have(gossip, author->index, seq, &(struct link_set){0});
        return;
    }
    if (!body || !account_has_room(gossip, author, body->seal.payload_bytes) || !log_missing_add(&author->log, seq, body)) {
        keep_send(gossip, link, author->index, seq, nullptr, false);
        return;
    }
    struct missing *missing = log_missing_find(&author->log, seq);
    missing->wide = event->keep.wide;
    log_missing_offered(missing, links_slot(&gossip->links, link));
    author->log.missing_unasked = 0;
    sync_active(gossip, author->index);
    sync_pump_payloads(gossip, author->index);
}

void keep_give(struct gossip *gossip, struct link *link, const uint8_t ticket[static WIRE_TICKET_BYTES], struct bytes payload) {
    struct buf *message = emit_buf(gossip);
    if (!message) return;
    wire_fetched(message, ticket, payload);
    emit_send(gossip, link, message);
}

enum err recv_fetch(struct gossip *gossip, struct link *link, struct message *message) {
    struct ask ask = {.by_ticket = true};
    static_assert(sizeof ask.node_id == WIRE_TICKET_BYTES);
    if (!carriers_link(gossip, link)) return recv_unknown(gossip, link, message);
    if (link->queued_bytes > LIMIT_LINK_QUEUE_BYTES) return OK; /* a reader that never drains */
    memcpy(ask.node_id, message->fetch.ticket, WIRE_TICKET_BYTES);
    if (!lanes_ask(gossip, link, &ask)) keep_give(gossip, link, message->fetch.ticket, bytes_of(nullptr, 0));
    return OK;
}

void keep_loaded(struct gossip *gossip, struct link *link, const struct question *question, const struct event *event) {
    const struct peer *author = event->loaded_payload.present ? peers_find(&gossip->peers, event->loaded_payload.node_id) : nullptr;
    const uint64_t seq = event->loaded_payload.seq;
    const bool give = author && link_shares(link, author->index) && gossip_carries_for(gossip, author->node->id) &&
                      seq <= sync_claim(author, nullptr) && !recalled_has(&author->log.recalled, seq);
    keep_give(gossip, link, question->node_id, give ? event->loaded_payload.payload : bytes_of(nullptr, 0));
}
