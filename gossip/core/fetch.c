#include "gossip/core/core.h"

#include <string.h>
#include <sys/param.h>

/* PROTOCOL.md 7.6: a reader that no link gives a `direct` payload. It calls the author first, because a FETCH tells a carrier that
   this node lacks something. If the epoch has many readers, it first gives the carriers a moment to offer the payload. */

static bool is_late(const struct gossip *gossip, const struct missing *missing) {
    return missing->sought_ms != 0 && gossip->monotonic_ms >= missing->sought_ms + FETCH_WAIT_MS;
}

static bool is_carrier(const struct gossip *gossip, const struct link *link, const struct peer *author) {
    return level_names(&author->level, link->node_id) && carriers_link(gossip, link) &&
           carriers_between(gossip, overlay_peer(gossip, link), author);
}

bool fetch_serves(const struct gossip *gossip, const struct link *link, const struct peer *author, const struct missing *missing) {
    return (missing->wide || is_late(gossip, missing)) && !log_spare(&author->log, &missing->body) &&
           is_carrier(gossip, link, author);
}

/* A carrier that owes an answer is not waited for once the author is there: it may never have had the payload. */
void fetch_author_met(struct gossip *gossip, const struct link *link, const struct peer *author, struct missing *missing) {
    const struct link *asked = missing->asked_link && !missing->done ? links_find(&gossip->links, missing->asked_link) : nullptr;
    if (!asked || missing->storing || missing->body.carriage != CARRIAGE_DIRECT || overlay_peer(gossip, link) != author) return;
    if (asked == link || !is_carrier(gossip, asked, author) || asked->receiving_ms > missing->asked_ms) return;
    sync_unask(gossip, missing);
    log_missing_offered(missing, links_slot(&gossip->links, link));
}

void fetch_offered(struct gossip *gossip, const struct link *link, const struct peer *author, struct missing *missing) {
    fetch_author_met(gossip, link, author, missing);
    if (author->slot < 0 && log_epoch_wide(&author->log, missing->body.epoch_seq) && is_carrier(gossip, link, author))
        missing->wide = true;
}

void fetch_seek(struct gossip *gossip, struct peer *author, struct missing *missing) {
    const bool carried = author->level.carrier_count > 0;
    if (missing->sought_ms == 0) missing->sought_ms = gossip->monotonic_ms;
    const uint64_t offer_ms = missing->sought_ms + FETCH_OFFER_MS, late_ms = missing->sought_ms + FETCH_WAIT_MS;
    if (carried && gossip->monotonic_ms < offer_ms && log_epoch_wide(&author->log, missing->body.epoch_seq)) {
        missing->retry_ms = MIN(missing->retry_ms, offer_ms);
        return;
    }
    if (carried && gossip->monotonic_ms < late_ms) missing->retry_ms = MIN(missing->retry_ms, late_ms);
    if (carried && gossip->monotonic_ms >= late_ms) carriers_want(gossip, author);
    if (author->slot < 0) pipes_need(gossip, author, missing->retry_ms + PIPE_NEED_MS);
}

void fetch_begin(struct gossip *gossip, const struct link *link, const struct peer *author, const struct missing *missing) {
    struct question *question = question_new(gossip, QUESTION_LOAD_KEY);
    if (!question) return; /* the answer will be overdue, and then it is asked for again */
    question->link = link->number;
    question->seq = missing->seq;
    memcpy(question->node_id, author->node->id, NODE_ID_BYTES);
    struct action *action = emit(gossip, ACTION_LOAD_KEY);
    action->load_payload.ticket = question->ticket;
    action->load_payload.node_id = author->node->id;
    action->load_payload.seq = missing->seq;
    action->load_payload.asker = link->node_id;
}

void fetch_key_loaded(struct gossip *gossip, const struct question *question, const struct event *event) {
    struct link *link = links_find(&gossip->links, question->link);
    struct peer *author = peers_find(&gossip->peers, question->node_id);
    struct missing *missing = link && author ? log_missing_find(&author->log, question->seq) : nullptr;
    if (!missing || missing->asked_link != link->number) return;
    if (!event->loaded_key.key) {
        (void)!want_answered(gossip, link, author->index, missing, bytes_of(nullptr, 0));
        return;
    }
    struct buf *message = emit_buf(gossip);
    if (!message) return;
    keep_ticket(missing->ticket, event->loaded_key.key, link->node_id);
    wire_fetch(message, missing->ticket);
    emit_send(gossip, link, message);
}

enum err recv_fetched(struct gossip *gossip, struct link *link, struct message *message) {
    static const uint8_t none[WIRE_TICKET_BYTES];
    if (!carriers_link(gossip, link)) return recv_unknown(gossip, link, message);
    /* Rows that were never fetched have zeros, and must not answer to them: that would tell which payloads this node lacks. */
    for (size_t k = 0; k < gossip->active_count && memcmp(message->fetch.ticket, none, sizeof none) != 0; k++) {
        struct peer *author = gossip->peers.list[gossip->active[k]];
        for (size_t i = 0; level_names(&author->level, link->node_id) && i < author->log.missing_count; i++) {
            struct missing *missing = &author->log.missing[i];
            if (missing->done || missing->storing || memcmp(missing->ticket, message->fetch.ticket, WIRE_TICKET_BYTES) != 0)
                continue;
            return want_answered(gossip, link, author->index, missing, message->fetch.payload);
        }
    }
    link->ignored_tags++;
    return OK;
}
