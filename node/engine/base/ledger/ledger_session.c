/* ledger: the sessions of users of outer processes. A client that reads a million objects requests a hundred pages, and a poller
   makes a request every few seconds. So a session gets two rows. The first records the user's access, and is on disk before the
   first page is shown. The second, at the end, records the number of requests and objects. A session ends after
   LEDGER_SESSION_IDLE_MS without a request, and after LEDGER_SESSION_MS in any case. */
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/base/ledger/ledger.h"
#include "node/engine/base/ledger/ledger_details.h"

#include <stdio.h>
#include <string.h>

static void row_write(struct engine *engine, const struct ledger_session *session, uint32_t questions, bool ended,
                      uint64_t ticket) {
    char command[LEDGER_COMMAND_MAX];
    struct ledger_access look = {.questions = questions, .shown = ended ? session->shown : 0};
    snprintf(command, sizeof command, "%s %s%s", policy_exit_name(session->exit), session->who, ended ? LEDGER_ENDED : "");
    memcpy(look.command, command, sizeof command);
    random_bytes(&engine->random, look.salt, sizeof look.salt);
    ledger_access_put(engine, &look, &session->asker, ticket ? ticket_of(TICKET_LEDGER, ticket) : 0);
}

static void session_end(struct engine *engine, struct ledger_session *session) {
    if (session->used) row_write(engine, session, session->questions, true, 0);
    *session = (struct ledger_session){0};
}

static bool same(const struct ledger_session *session, const struct client *client, enum policy_exit exit, const char *who) {
    return session->used && session->exit == exit && session->asker.pid == client->pid && session->asker.uid == client->uid &&
           strcmp(session->who, who) == 0;
}

static bool over(const struct ledger_session *session, uint64_t now_ms) {
    return session->used &&
           (now_ms - session->asked_ms >= LEDGER_SESSION_IDLE_MS || now_ms - session->began_ms >= LEDGER_SESSION_MS);
}

/* Returns the user's running session, else a free slot, else the slot of the session idle for longest, which is ended. */
static struct ledger_session *session_place(struct engine *engine, const struct client *client, enum policy_exit exit,
                                            const char *who) {
    struct ledger_session *sessions = ledger_of(engine)->sessions, *place = &sessions[0];
    for (size_t i = 0; i < LEDGER_SESSIONS_MAX; i++) {
        if (same(&sessions[i], client, exit, who)) return &sessions[i];
        if (place->used && (!sessions[i].used || sessions[i].asked_ms < place->asked_ms)) place = &sessions[i];
    }
    session_end(engine, place);
    return place;
}

/* Continues or starts the session. Replies to the client wait for the session's start row. */
static struct ledger_session *session_go_on(struct engine *engine, struct client *client, enum policy_exit exit, const char *who) {
    uint64_t now_ms = engine_monotonic_ms(engine);
    struct ledger_session *session = session_place(engine, client, exit, who);
    if (over(session, now_ms)) session_end(engine, session);
    if (!session->used) {
        *session = (struct ledger_session){.used = true,
                                           .exit = exit,
                                           .asker = {client->pid, client->uid, client->principal},
                                           .began_ms = now_ms,
                                           .ticket = ++ledger_of(engine)->tickets};
        snprintf(session->who, sizeof session->who, "%s", who);
        row_write(engine, session, 1, false, session->ticket);
    }
    if (ledger_of(engine)->sessions_due_ms == UINT64_MAX) ledger_of(engine)->sessions_due_ms = now_ms + LEDGER_SESSION_IDLE_MS;
    session->asked_ms = now_ms;
    if (session->ticket > ledger_client_of(client)->look.hold) ledger_client_of(client)->look.hold = session->ticket;
    return session;
}

void ledger_session_look(struct engine *engine, struct client *client, enum policy_exit exit, const char *who) {
    session_go_on(engine, client, exit, who)->questions++;
}

void ledger_session_shown(struct engine *engine, struct client *client, enum policy_exit exit, const char *who, uint64_t count) {
    session_go_on(engine, client, exit, who)->shown += count;
}

uint64_t ledger_sessions_tick(struct engine *engine, uint64_t monotonic_ms) {
    uint64_t due_ms = UINT64_MAX;
    for (size_t i = 0; i < LEDGER_SESSIONS_MAX; i++) {
        struct ledger_session *session = &ledger_of(engine)->sessions[i];
        if (over(session, monotonic_ms)) session_end(engine, session);
        if (session->used) due_ms = monotonic_ms + LEDGER_SESSION_IDLE_MS;
    }
    return due_ms;
}

void ledger_sessions_end(struct engine *engine) {
    for (size_t i = 0; i < LEDGER_SESSIONS_MAX; i++) session_end(engine, &ledger_of(engine)->sessions[i]);
}
