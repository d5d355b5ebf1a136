#include "gossip/core/core.h"

#include <string.h>

/* PROTOCOL.md 7.5: a passage is a pipe as its carrier sees it. Nothing of it is stored. The carrier holds an agency to its rate by
   telling it late how much the other end has taken. */

#define HELD_BACK_MS 20

/* Tells one end of the other. */
static void end_tell(struct gossip *gossip, const struct passage *passage, size_t end, struct bytes data) {
    const struct wire_piece piece = {.key = passage->ends[1 - end].key,
                                     .stream = passage->stream,
                                     .passed = true,
                                     .received = data.data ? passage->ends[end].told : 0,
                                     .data = data};
    pipe_send(gossip, links_find(&gossip->links, passage->ends[end].link), &piece);
}

static void passage_close(struct gossip *gossip, struct passage *passage) {
    for (size_t end = 0; end < 2; end++) end_tell(gossip, passage, end, bytes_of(nullptr, 0));
    *passage = gossip->passages[--gossip->passage_count];
}

void passages_link_gone(struct gossip *gossip, uint32_t number) {
    for (size_t i = gossip->passage_count; i-- > 0;)
        if (gossip->passages[i].ends[0].link == number || gossip->passages[i].ends[1].link == number)
            passage_close(gossip, &gossip->passages[i]);
}

static struct member *member_at(struct gossip *gossip, uint32_t number) {
    const struct link *link = links_find(&gossip->links, number);
    const struct peer *peer = link ? overlay_peer(gossip, link) : nullptr;
    return peer ? gossip->peers.members[peer->member] : nullptr;
}

/* This node carries for one of the two. */
static bool is_served(struct gossip *gossip, uint32_t one, uint32_t other) {
    const struct member *first = member_at(gossip, one), *second = member_at(gossip, other);
    return first && second && (first->terms.served || second->terms.served);
}

static enum err passage_open(struct gossip *gossip, struct link *caller, const struct wire_piece *piece) {
    const struct link *callee = carriers_link_of(gossip, peers_find_curve(&gossip->peers, piece->key));
    size_t called = 0;
    for (size_t i = 0; i < gossip->passage_count; i++) called += gossip->passages[i].ends[0].link == caller->number;
    if (!callee || callee == caller || called >= LIMIT_PIPES || gossip->passage_count == LIMIT_PASSAGES ||
        callee->queued_bytes > LIMIT_LINK_QUEUE_BYTES || !is_served(gossip, caller->number, callee->number)) {
        pipe_send(gossip, caller, &(struct wire_piece){.key = piece->key, .stream = piece->stream, .passed = true});
        return OK;
    }
    struct passage *grown = array_room(gossip->passages, gossip->passage_count, &gossip->passage_capacity, sizeof *grown);
    if (!grown) return ERR_MEMORY;
    gossip->passages = grown;
    struct passage *passage = &grown[gossip->passage_count++];
    *passage = (struct passage){.stream = piece->stream, .ends = {{.link = caller->number}, {.link = callee->number}}};
    memcpy(passage->ends[0].key, caller->curve_public, CURVE_KEY_BYTES);
    memcpy(passage->ends[1].key, callee->curve_public, CURVE_KEY_BYTES);
    end_tell(gossip, passage, 1, piece->data);
    return OK;
}

/* May the end now hear that more of its bytes were taken? */
static bool window_moves(struct gossip *gossip, struct passage_end *end) {
    struct member *member = end->told < end->taken ? member_at(gossip, end->link) : nullptr;
    if (!member) return false;
    if (bucket_take(&member->piped, gossip->monotonic_ms, end->taken - end->told, LIMIT_PIPE_BYTES_PER_S, LIMIT_PIPE_BYTES_PER_S)) {
        end->told = end->taken;
        return true;
    }
    if (gossip->passages_due_ms == 0) gossip->passages_due_ms = gossip->monotonic_ms + HELD_BACK_MS;
    gossip_due(gossip, gossip->passages_due_ms);
    return false;
}

static void piece_pass(struct gossip *gossip, struct passage *passage, size_t end, const struct wire_piece *piece) {
    struct passage_end *from = &passage->ends[end], *to = &passage->ends[1 - end];
    const struct link *link = links_find(&gossip->links, to->link);
    from->sent += piece->data.size;
    if (!piece->data.data) from->link = 0; /* it knows */
    if (!piece->data.data || !link || from->sent - from->told > LIMIT_PIPE_WINDOW_BYTES || piece->received < to->taken ||
        piece->received > to->sent || link->queued_bytes > LIMIT_LINK_QUEUE_BYTES || !is_served(gossip, from->link, to->link)) {
        passage_close(gossip, passage);
        return;
    }
    to->taken = piece->received;
    if (window_moves(gossip, to) || piece->data.size > 0) end_tell(gossip, passage, 1 - end, piece->data);
}

enum err passages_piece(struct gossip *gossip, struct link *link, const struct wire_piece *piece, bool opens) {
    for (struct passage *passage = gossip->passages; passage < gossip->passages + gossip->passage_count; passage++) {
        const size_t end = passage->ends[1].link == link->number;
        if (passage->stream != piece->stream || passage->ends[end].link != link->number ||
            memcmp(passage->ends[1 - end].key, piece->key, CURVE_KEY_BYTES) != 0)
            continue;
        if (!opens) piece_pass(gossip, passage, end, piece);
        return OK;
    }
    return opens ? passage_open(gossip, link, piece) : OK;
}

void passages_tick(struct gossip *gossip) {
    if (gossip->passages_due_ms == 0) return;
    if (gossip->passages_due_ms > gossip->monotonic_ms) {
        gossip_due(gossip, gossip->passages_due_ms);
        return;
    }
    gossip->passages_due_ms = 0;
    for (size_t i = 0; i < gossip->passage_count; i++)
        for (size_t end = 0; end < 2; end++)
            if (window_moves(gossip, &gossip->passages[i].ends[end])) end_tell(gossip, &gossip->passages[i], end, bytes_of("", 0));
}
