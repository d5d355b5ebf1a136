/* live_turn: chooses whose request goes to the engine next. Client sessions and the publish socket are served round-robin, so that
   no client waits for another's pages. */
#include "node/live/live_state.h"

#include <string.h>

static bool session_behind(const struct live *live, const struct live_session *session) {
    return session->begun && session->ending == LIVE_GOES_ON &&
           (session->ahead || !live_position_within(live->newest, session->position));
}

bool live_session_starves(const struct live *live, const struct live_session *session) {
    return session->credit == 0 && session_behind(live, session);
}

bool live_session_wants_taken(const struct live_session *session) {
    return session->stored && session->begun && !live_position_within(session->acknowledged, session->taken);
}

/* True while another session of the same subscription is still moving the subscription's stored position to where that session
   ended. */
static bool position_moves(const struct live *live, const struct live_session *session) {
    for (size_t i = 0; session->stored && i < live->session_count; i++) {
        const struct live_session *other = live->sessions[i];
        if (other == session || !other->stored || strcmp(other->subscription, session->subscription) != 0) continue;
        if (live_session_wants_taken(other) || (other->begun && other->asking)) return true;
    }
    return false;
}

static void session_ask(struct live *live, struct live_link *link, struct live_session *session) {
    const bool room = session->credit > 0 && live_queued_bytes(session) <= LIVE_QUEUE_BYTES_MAX / 4;
    link->session = session;
    if (live_session_wants_taken(session))
        live_ask_acknowledge(live, link);
    else if (session->ending != LIVE_GOES_ON || session->left)
        link->session = NULL;
    else if (!session->begun && session->subscription[0] && !position_moves(live, session))
        live_ask_place(live, link);
    else if (room && session_behind(live, session))
        live_ask_page(live, link);
    else
        link->session = NULL;
    session->asking = link->session != NULL;
}

void live_turn(struct live *live, uint64_t now_ms) {
    size_t asked = 0, places = live->session_count + 1;
    for (size_t i = 0; i < LIVE_LINKS; i++) {
        struct live_link *link = &live->asks[i];
        while (link->job == LIVE_JOB_NONE && asked++ < places) {
            size_t turn = live->turn++ % places;
            struct live_session *session = turn < live->session_count ? live->sessions[turn] : NULL;
            if (session && !session->asking && now_ms >= session->retry_ms) session_ask(live, link, session);
            if (!session && live_pub_wants(live, now_ms)) live_ask_published(live, link);
        }
    }
}
