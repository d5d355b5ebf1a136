#include "gossip/core/core.h"

/* PROTOCOL.md 6.9: statements sent directly to one node. They are in no log, so nobody else sees who sent one. The caller keeps a
   statement and sends it again until SAID confirms it. */

void say_send(struct gossip *gossip, const struct event *event) {
    struct peer *peer = peers_find(&gossip->peers, event->say.node_id);
    struct link *link = peer && peer->slot >= 0 ? &gossip->links.list[peer->slot] : NULL;
    bool asked = event->kind == EVENT_SAY;
    if (!peer || peer == gossip->self) return;
    if (!link) {
        /* The event asks to confirm (SAID) a statement that the peer sent, but the link is gone. Drop the confirmation: the peer
           sends the statement again on the next link. */
        if (!asked) return;
        pipes_need(gossip, peer, gossip->monotonic_ms + PIPE_NEED_MS);
        overlay_soon(gossip, gossip->monotonic_ms);
        return;
    }
    if ((features_read(link->instance_peer) & FEATURE_SAY) == 0 || (asked && event->say.item.size == 0)) return;
    struct buf *message = emit_buf(gossip);
    if (!message) return;
    link->used_ms = gossip->monotonic_ms;
    if (asked)
        wire_say(message, event->say.number, event->say.item);
    else
        wire_said(message, event->say.number);
    emit_send(gossip, link, message);
}

static enum err heard(struct gossip *gossip, struct link *link, const struct message *message, enum action_kind kind) {
    const struct peer *peer = overlay_peer(gossip, link);
    if (!peer) return OK;
    link->used_ms = gossip->monotonic_ms;
    struct action *action = emit(gossip, kind);
    action->said.node_id = peer->node->id;
    action->said.number = message->say.number;
    action->said.item = message->say.item;
    return OK;
}

enum err recv_say(struct gossip *gossip, struct link *link, struct message *message) {
    if (!bucket_take(&link->bytes, gossip->monotonic_ms, message->say.item.size, LIMIT_RATE_BYTES_PER_S, LIMIT_RATE_BYTES_BURST))
        return ERR_LIMIT;
    const struct peer *peer = overlay_peer(gossip, link);
    /* the sender's agency is over its allowance: do not confirm the statement, so that the sender repeats it later */
    if (peer && !account_takes_entries(gossip, peer)) return OK;
    return heard(gossip, link, message, ACTION_HEARD);
}

enum err recv_said(struct gossip *gossip, struct link *link, struct message *message) {
    return heard(gossip, link, message, ACTION_SAID);
}
