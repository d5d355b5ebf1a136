#include "gossip/core/core.h"

#include <string.h>
#include <sys/param.h>

/* PROTOCOL.md 7.5: the pipes that end at this node. The transport runs CURVE over each, and then reports it as a link like any
   other. So a carrier that drops, repeats or changes bytes ends the link, and can do no more. The next call tries the next
   carrier. */

#define AGAIN_MS      500 /* after a pipe has ended; doubled when all carriers have failed */
#define PIPES_OF_NODE 2   /* both may call at once */

static struct pipe *pipe_of_link(struct gossip *gossip, uint32_t number) {
    for (size_t i = 0; i < gossip->pipe_count; i++)
        if (gossip->pipes[i].link == number) return &gossip->pipes[i];
    return nullptr;
}

static size_t pipes_with(const struct gossip *gossip, const struct peer *peer) {
    size_t count = 0;
    for (size_t i = 0; i < gossip->pipe_count; i++) count += memcmp(gossip->pipes[i].node_id, peer->node->id, NODE_ID_BYTES) == 0;
    return count;
}

void pipe_send(struct gossip *gossip, struct link *link, const struct wire_piece *piece) {
    struct buf *message = link ? emit_buf(gossip) : nullptr;
    if (!message) return;
    wire_write(message, &(struct message){.kind = MESSAGE_PIPE, .pipe = *piece});
    emit_send(gossip, link, message);
}

static void pipe_say(struct gossip *gossip, const struct pipe *pipe, uint64_t received, struct bytes data) {
    pipe_send(gossip, links_find(&gossip->links, pipe->via),
              &(struct wire_piece){.key = pipe->key, .stream = pipe->stream, .received = received, .data = data});
}

/* --- the end --- */

static void call_failed(struct gossip *gossip, struct piping *piping) {
    const unsigned rounds = piping->failures++ / LEVEL_CARRIERS_MAX;
    const uint64_t pause_ms = MIN((uint64_t)AGAIN_MS << MIN(rounds, 8u), DIAL_BACKOFF_LAST_MS);
    if (piping->failing_ms == 0) piping->failing_ms = gossip->monotonic_ms;
    piping->worked = false;
    piping->next_ms = gossip->monotonic_ms + (rounds > 0 ? pause_ms / 2 + random_below(&gossip->random, pause_ms) : 0);
}

static void pipe_forget(struct gossip *gossip, struct pipe *pipe) {
    struct peer *peer = peers_find(&gossip->peers, pipe->node_id);
    pipe_say(gossip, pipe, 0, bytes_of(nullptr, 0));
    if (peer && pipe->opened) peer->piping.next_ms = gossip->monotonic_ms + AGAIN_MS;
    if (peer && pipe->calls && !pipe->opened && peer->slot < 0) call_failed(gossip, &peer->piping);
    *pipe = gossip->pipes[--gossip->pipe_count];
    if (gossip->needed) overlay_soon(gossip, gossip->monotonic_ms + HEADS_DELAY_MS);
}

/* Closes the pipe, and its link if it has one yet. Pipes may move. */
static void pipe_close(struct gossip *gossip, struct pipe *pipe, const char *reason) {
    struct link *link = links_find(&gossip->links, pipe->link);
    if (link) {
        overlay_cut(gossip, link, reason); /* which comes back to pipes_link_gone */
        return;
    }
    struct action *action = emit(gossip, ACTION_CLOSE);
    action->close.link = pipe->link;
    action->close.reason = reason;
    pipe_forget(gossip, pipe);
}

void pipes_link_gone(struct gossip *gossip, uint32_t number) {
    struct pipe *own = pipe_of_link(gossip, number);
    if (own) pipe_forget(gossip, own);
    for (size_t i = gossip->pipe_count; i-- > 0;)
        if (gossip->pipes[i].via == number) pipe_close(gossip, &gossip->pipes[i], "the link to its carrier ended");
}

static uint64_t idle_ms(struct gossip *gossip, const struct pipe *pipe) {
    const struct link *link = links_find(&gossip->links, pipe->link);
    if (!link || !link_open(link) || link->wants + link->gets + link->serving > 0 || link->verify_number != 0) return 0;
    return gossip->monotonic_ms - MAX(MAX(link->used_ms, link->since_ms), pipe->bulk_ms);
}

/* --- the beginning --- */

/* Is there a place for one more pipe, if need be that of the one that has been idle longest? */
static bool place_make(struct gossip *gossip, bool calls) {
    struct pipe *idlest = nullptr;
    size_t answered = 0;
    for (size_t i = 0; i < gossip->pipe_count; i++) answered += !gossip->pipes[i].calls;
    const bool too_many = !calls && answered >= LIMIT_PIPES_ANSWERED;
    if (!too_many && gossip->pipe_count < LIMIT_PIPES) return true;
    for (struct pipe *pipe = gossip->pipes; pipe < gossip->pipes + gossip->pipe_count; pipe++)
        if (!(too_many && pipe->calls) && idle_ms(gossip, pipe) >= (idlest ? idle_ms(gossip, idlest) : PIPE_CROWDED_MS))
            idlest = pipe;
    if (idlest) pipe_close(gossip, idlest, "another pipe needs its place");
    return idlest != nullptr;
}

static struct pipe *pipe_new(struct gossip *gossip, const struct link *via, const struct peer *peer, uint64_t stream, bool calls) {
    struct pipe *pipe = &gossip->pipes[gossip->pipe_count++];
    *pipe = (struct pipe){
        .link = gossip->link_next += 2, .via = via->number, .stream = stream, .calls = calls, .since_ms = gossip->monotonic_ms};
    memcpy(pipe->key, peer->node->curve_public, CURVE_KEY_BYTES);
    memcpy(pipe->node_id, peer->node->id, NODE_ID_BYTES);
    struct action *action = emit(gossip, ACTION_PIPE_OPEN);
    action->pipe_open.link = pipe->link;
    action->pipe_open.calls = calls;
    action->pipe_open.curve_public = peer->node->curve_public;
    return pipe;
}

/* Calls through the next carrier that has a link. One that may get a link soon is waited for. False: there is no place. */
static bool call(struct gossip *gossip, struct peer *peer) {
    struct peer *carriers[2 * LEVEL_CARRIERS_MAX];
    const size_t count = carriers_towards(gossip, peer, carriers);
    for (size_t tried = 0; tried < count; tried++, peer->piping.via_next++) {
        struct peer *carrier = carriers[peer->piping.via_next % count];
        const struct link *via = carriers_link_of(gossip, carrier);
        if (carrier->slot < 0) carrier->wanted = gossip->wanted = true;
        if (carrier->slot < 0 && !dial_vain(gossip, carrier)) return true;
        if (!via) continue;
        if (!place_make(gossip, true)) return false;
        peer->piping.via_next++;
        memcpy(peer->piping.via, carrier->node->id, NODE_ID_BYTES);
        pipe_say(gossip, pipe_new(gossip, via, peer, random_below(&gossip->random, UINT32_MAX), true), 0, bytes_of("", 0));
        return true;
    }
    if (count > 0) call_failed(gossip, &peer->piping);
    return true;
}

static void answer(struct gossip *gossip, struct link *via, const struct wire_piece *piece) {
    const struct peer *peer = peers_find_curve(&gossip->peers, piece->key);
    size_t opening = 0;
    for (size_t i = 0; i < gossip->pipe_count; i++)
        opening += gossip->pipes[i].via == via->number && !gossip->pipes[i].calls && !gossip->pipes[i].opened;
    const bool welcome = peer && peer != gossip->self && peer_vouched(peer, gossip->monotonic_ms) &&
                         carriers_between(gossip, overlay_peer(gossip, via), peer) && pipes_with(gossip, peer) < PIPES_OF_NODE;
    if (welcome && opening < LIMIT_PIPES_OPENING && place_make(gossip, false))
        pipe_new(gossip, via, peer, piece->stream, false);
    else
        pipe_send(gossip, via, &(struct wire_piece){.key = piece->key, .stream = piece->stream});
}

bool pipes_link_up(struct gossip *gossip, struct link *link) {
    const struct pipe *pipe = pipe_of_link(gossip, link->number);
    link->piped = pipe != nullptr;
    link->probe |= link->piped;
    return !pipe || (pipe->calls == link->outbound && memcmp(pipe->key, link->curve_public, CURVE_KEY_BYTES) == 0);
}

void pipes_link_open(struct gossip *gossip, const struct link *link, struct peer *peer) {
    struct pipe *pipe = pipe_of_link(gossip, link->number);
    const struct link *via = pipe ? links_find(&gossip->links, pipe->via) : nullptr;
    peer->piping = (struct piping){.via_next = peer->piping.via_next, .worked = via != nullptr};
    if (!via) return;
    pipe->opened = true;
    memcpy(peer->piping.via, via->node_id, NODE_ID_BYTES);
}

/* --- bytes --- */

/* Heartbeats and heads are small. On a thin line, a payload is still under way long after it was asked for. */
static void bulk_note(const struct gossip *gossip, struct pipe *pipe, struct bytes data) {
    if (data.size >= LIMIT_PIPE_PIECE_BYTES / 2) pipe->bulk_ms = gossip->monotonic_ms;
}

void pipes_piped(struct gossip *gossip, const struct event *event) {
    struct pipe *pipe = pipe_of_link(gossip, event->piped.link);
    if (!pipe || (event->piped.data.size == 0 && event->piped.received == 0)) return;
    bulk_note(gossip, pipe, event->piped.data);
    pipe_say(gossip, pipe, event->piped.received, event->piped.data.size > 0 ? event->piped.data : bytes_of("", 0));
}

enum err recv_pipe(struct gossip *gossip, struct link *link, struct message *message) {
    const struct wire_piece *piece = &message->pipe;
    const bool opens = piece->data.data && piece->data.size == 0 && piece->received == 0;
    if (!carriers_link(gossip, link)) return recv_unknown(gossip, link, message);
    if (opens && link->queued_bytes > LIMIT_LINK_QUEUE_BYTES) return OK; /* it would not even read a refusal */
    if (opens && !bucket_take(&link->announcements, gossip->monotonic_ms, 1, LIMIT_RATE_ANNOUNCE_PER_S, LIMIT_RATE_ANNOUNCE_BURST))
        return OK;
    if (!piece->passed) return passages_piece(gossip, link, piece, opens);
    for (struct pipe *pipe = gossip->pipes; pipe < gossip->pipes + gossip->pipe_count; pipe++) {
        if (pipe->via != link->number || pipe->stream != piece->stream || memcmp(pipe->key, piece->key, CURVE_KEY_BYTES) != 0)
            continue;
        if (!piece->data.data) {
            pipe->via = 0; /* the carrier knows */
            pipe_close(gossip, pipe, "its other end or its carrier closed the pipe");
            sync_pump_all(gossip);
        } else if (!opens) {
            struct action *action = emit(gossip, ACTION_PIPE);
            action->pipe.link = pipe->link;
            action->pipe.received = piece->received;
            action->pipe.data = piece->data;
            bulk_note(gossip, pipe, piece->data);
        }
        return OK;
    }
    if (opens) answer(gossip, link, piece);
    return OK;
}

/* --- time --- */

void pipes_need(struct gossip *gossip, struct peer *peer, uint64_t until_ms) {
    peer->piping.needed_ms = MAX(peer->piping.needed_ms, until_ms);
    peer->wanted = gossip->wanted = gossip->needed = true;
}

/* Why the pipe is to be closed now; null: it stays. */
static const char *pipe_over(struct gossip *gossip, const struct pipe *pipe) {
    const struct link *via = links_find(&gossip->links, pipe->via);
    const struct peer *peer = peers_find(&gossip->peers, pipe->node_id);
    if (!via || !peer || !carriers_between(gossip, overlay_peer(gossip, via), peer)) return "its carrier may no longer be used";
    if (!pipe->opened && gossip->monotonic_ms - pipe->since_ms > DIAL_TIMEOUT_MS) return "no answer through the carrier";
    return idle_ms(gossip, pipe) >= PIPE_IDLE_MS ? "the pipe was idle" : nullptr;
}

void pipes_tick(struct gossip *gossip) {
    for (size_t i = gossip->pipe_count; i-- > 0;) {
        const char *reason = pipe_over(gossip, &gossip->pipes[i]);
        if (reason) pipe_close(gossip, &gossip->pipes[i], reason);
    }
    if (!gossip->needed) return;
    bool room = true;
    gossip->needed = false;
    for (size_t i = 0; i < gossip->peers.count; i++) {
        struct peer *peer = gossip->peers.list[i], *carriers[2 * LEVEL_CARRIERS_MAX];
        if (peer->piping.needed_ms <= gossip->monotonic_ms || peer->slot >= 0) continue;
        if (!peer_welcome(peer, gossip->now_ms, gossip->monotonic_ms) || carriers_towards(gossip, peer, carriers) == 0) continue;
        peer->wanted = gossip->wanted = gossip->needed = true; /* each of its addresses has its turn first */
        if (room && peer->piping.next_ms <= gossip->monotonic_ms && dial_vain(gossip, peer) && pipes_with(gossip, peer) == 0)
            room = call(gossip, peer);
    }
}
