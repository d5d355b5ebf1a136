#define _GNU_SOURCE /* struct ucred, accept4 */

#include "node/process/program_mark.h"
#include "node/engine/base/ledger/ledger_shown.h"
#include "node/engine/holdings/recall/recalls.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/operation/backups/backups.h"
#include "node/engine/operation/accounts/factors.h"
#include "node/engine/sharing/restoring/recovery.h"
#include "node/engine/second_person.h"
#include "node/engine/holdings/own_records/cases.h"
#include "node/engine/sharing/exchange/whole.h"
#include "node/engine/base/runtime/acting.h"
#include "node/engine/sharing/siblings/descent.h"
#include "node/engine/sharing/siblings/two_persons.h"
#include "node/engine/base/policy/principals.h"
#include "node/engine/requests.h"
#include "node/engine/operation/repair/consistency.h"
#include "node/engine/serving/tools/hooks.h"
#include "node/engine/holdings/objects/versions.h"
#include "node/engine/sharing/publish/outbox.h"
#include "node/engine/serving/query/turns.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/engine/sharing/publish/publishing.h"
#include "node/engine/sharing/publish/route.h"
#include "node/engine/server.h"
#include "node/engine/base/policy/completeness.h"

#include <errno.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <unistd.h>

/* The control socket's server: identifies clients and checks their requests (requests.c). */

enum err server_init(struct engine *engine) {
    struct sockaddr_un address = {.sun_family = AF_UNIX};
    int length = snprintf(address.sun_path, sizeof address.sun_path, "%s/%s", engine->settings.dir, CONTROL_SOCKET_NAME);
    if (length < 0 || (size_t)length >= sizeof address.sun_path) return ERR_TOO_BIG;
    unlink(address.sun_path); /* left by a dead engine: our parent holds the directory's lock */
    engine->listener = socket(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
    if (engine->listener < 0) return ERR_IO;
    mode_t before = umask(0177);
    int bound = bind(engine->listener, (const struct sockaddr *)&address, sizeof address);
    umask(before);
    if (bound != 0 || listen(engine->listener, 16) != 0) return ERR_IO;
    return OK;
}

static void client_end(struct engine *engine, struct client *client) {
    modules_client_left(engine, client);
    modules_client_end(engine->modules, client);
    channel_close(&client->channel);
    *client = (struct client){0};
}

void server_free(struct engine *engine) {
    for (size_t i = 0; i < CONTROL_CLIENTS_MAX; i++)
        if (engine->clients[i].used) client_end(engine, &engine->clients[i]);
    if (engine->store) ledger_sessions_end(engine);
    if (engine->listener >= 0) close(engine->listener);
}

static struct client *client_new(struct engine *engine, int fd, uint32_t uid, uint32_t pid) {
    for (size_t i = 0; i < CONTROL_CLIENTS_MAX; i++) {
        struct client *client = &engine->clients[i];
        if (client->used) continue;
        *client = (struct client){.used = true, .uid = uid, .pid = pid, .number = ++engine->counters.sessions};
        if (modules_client_new(engine->modules, client) != OK) {
            modules_client_end(engine->modules, client);
            *client = (struct client){0};
            engine_fail(engine, "out of memory for a local client");
            break;
        }
        channel_init(&client->channel, fd);
        return client;
    }
    if (!engine->stopping)
        log_event(LOG_CONTROL_REFUSED, LOG_FIELDS(LOG_NUMBER("uid", uid)), "more than %d local clients: one was refused",
                  CONTROL_CLIENTS_MAX);
    close(fd);
    return NULL;
}

void server_accept(struct engine *engine) {
    struct ucred peer = {0};
    socklen_t size = sizeof peer;
    int fd = accept4(engine->listener, NULL, NULL, SOCK_NONBLOCK | SOCK_CLOEXEC);
    if (fd < 0) return;
    /* A hook's program gets only the data that its hook allows, so it may not use this socket. */
    const bool own = getsockopt(fd, SOL_SOCKET, SO_PEERCRED, &peer, &size) == 0 && (peer.uid == geteuid() || peer.uid == 0);
    if (!own || program_marked(peer.pid)) {
        log_event(LOG_CONTROL_REFUSED, LOG_FIELDS(LOG_NUMBER("uid", peer.uid), LOG_NUMBER("pid", (uint64_t)peer.pid)),
                  "%s (process %d of user %u) was refused at the control socket",
                  own ? "a program that a hook started" : "a local process", (int)peer.pid, (unsigned)peer.uid);
        close(fd);
        return;
    }
    struct client *client = client_new(engine, fd, peer.uid, (uint32_t)peer.pid);
    uint8_t body[8];
    if (!client) return;
    put_be32(body, (uint32_t)peer.pid);
    put_be32(body + 4, peer.uid);
    client->naming = true; /* no request is answered until the login user is known */
    if (channel_send(&engine->child.parent, FRAME_WHO, client->number, bytes_of(body, sizeof body)) != OK) client->closing = true;
}

void server_login(struct engine *engine, const struct frame *frame) {
    struct cursor in = cursor_of(frame->body);
    uint32_t uid = cursor_u32(&in);
    for (size_t i = 0; i < CONTROL_CLIENTS_MAX; i++) {
        struct client *client = &engine->clients[i];
        if (!client->used || !client->naming || client->number != frame->tag) continue;
        principal_of_login(&client->principal, uid);
        client->naming = false;
    }
}

void server_link(struct engine *engine, const struct frame *frame) {
    struct cursor in = cursor_of(frame->body);
    enum role process = (enum role)cursor_u8(&in);
    struct client *client = client_new(engine, frame->fd, geteuid(), cursor_u32(&in));
    if (!client) return;
    client->process = process;
    principal_of_process(engine, client);
}

/* --- frames --- */

/* Checks the principal's role and, for a console user or a token at the API, the right that the request's row names, and a
   user's second factor. */
static enum err rights_good(struct engine *engine, struct client *client, const struct request *request) {
    const struct principal *principal = &client->principal;
    const bool of_role = (request->roles & principal->role) != 0;
    unsigned right = principal->role & BY_ENTITLED ? request_right(request) : 0;
    const bool constituent = (principal->rights & RIGHT_FINDINGS) && strcmp(request->name, "notify rows") == 0;
    const bool of_any_call = request->type == FRAME_ASK_ONCE || strcmp(request->name, "reason") == 0;
    const bool portal = principal->rights == RIGHT_CASES && (right == RIGHT_CASES || of_any_call);
    if (principal->role == BY_API && !(principal->rights & RIGHT_QUERY) && !constituent && !portal) right = RIGHT_QUERY;
    char who[PRINCIPAL_TEXT_BYTES];
    if (of_role && (right == request_right(request) ? request_entitled(request, principal->rights) : right == 0))
        return right != 0 && request_acts(request) ? second_factor_check(engine, client, (right & RIGHTS_FRESH) != 0) : OK;
    principal_text(who, principal);
    engine_tell(engine, LOG_CONTROL_REFUSED,
                LOG_FIELDS(LOG_TEXT("by", who), LOG_TEXT("request", request->name), LOG_NUMBER("pid", client->pid)),
                "%s may not ask for '%s': refused", who, request->name);
    if (!of_role) return server_refuse_as(client, ERR_DENIED, "role.lacking", WITH(who, who), WITH(request, request->name));
    return server_refuse_as(client, ERR_DENIED, "right.lacking", WITH(who, who), WITH(right, user_right_name(right)),
                            WITH(user, principal->name));
}

/* Does it read objects or own records, and do nothing else? */
static bool only_reads(const struct request *request) {
    const bool shows =
        (request->flags & REQUEST_SHOWS) || request->type == FRAME_ASK_CASE || request->type == FRAME_ASK_RECALL_STATUS;
    return shows && !(request->flags & (REQUEST_CHANGES | REQUEST_EFFECTS));
}

/* Checks that the request is known and well formed, and that the node can answer it now. */
static enum err request_good(struct engine *engine, struct client *client, struct frame *frame, const struct request *request) {
    if (!request) return server_refuse_as(client, ERR_FORMAT, "question.unknown");
    if (!request_record(request, frame)) {
        struct buf body = {0};
        schema_describe(&body, request->table());
        buf_put_u8(&body, 0);
        enum err err = server_refuse_as(client, ERR_FORMAT, "question.body", WITH(request, request->name),
                                        WITH(body, body.failed ? "another" : (const char *)body.data),
                                        WITH(more, request->table()->sound ? ", with a condition between its fields" : ""));
        buf_free(&body);
        return err;
    }
    bool shut = engine->replaying && !client->recalling && (request->flags & REQUEST_SHOWS);
    if (shut) return server_refuse_as(client, ERR_BUSY, "node.restoring", WITH(why, recovery_reason(engine)));
    return (request->flags & REQUEST_LISTS_ALL) ? completeness_admit(engine, client) : OK;
}

/* Ends a turn of a request, which began with this backlog. */
static void turn_end(struct engine *engine, struct client *client, const struct request *request, size_t backlog) {
    const size_t now = channel_backlog(&client->channel);
    ledger_shown_turn(engine, client, request && !request_changes(request) && now > backlog ? now - backlog : 0);
    server_turn_end(client);
}

/* `first`: who asked for it, if the client confirms it as the second person; otherwise null. */
static enum err carry_out(struct engine *engine, struct client *client, const struct frame *frame, const struct request *request,
                          const char *first) {
    /* What is disclosed gets a row of its own when it is sealed. */
    const bool acts = (request->flags & REQUEST_EFFECTS & ~(unsigned)REQUEST_DISCLOSES) ||
                      ((client->principal.role & BY_ENTITLED) != 0 && request_acts(request));
    if ((request->flags & REQUEST_CHANGES) || (acts && !(request->flags & REQUEST_OWN_ROW))) {
        char about[REQUEST_ABOUT_BYTES];
        request_about(about, request, frame->body);
        ledger_act_of(engine, NULL, client, whole_act_name(request->name, frame), about,
                      cases_request_secrecy(engine, request, frame->body));
    }
    if ((acts || (request->flags & REQUEST_CHANGES)) && client->process != ROLE_FETCH) backups_act(engine);
    if (request->flags & REQUEST_SHOWS) withdraw_retry(engine);
    if (only_reads(request)) completeness_warn(engine, client);
    *acting_of(engine) = (struct acting){.request = request,
                                         .client = client,
                                         .body = frame->body,
                                         .alone = (request->flags & REQUEST_MAY_DESTROY) && !first &&
                                                  two_persons_in_force(engine, bytes_of_text("erase")),
                                         .exception = acting_client_of(client)->exception};
    snprintf(acting_of(engine)->first, sizeof acting_of(engine)->first, "%s", first ? first : "");
    acting_client_of(client)->later =
        (struct acting){.request = request, .client = client, .alone = acting_of(engine)->alone, .later = true};
    acting_client_of(client)->own_source = bytes_of(NULL, 0);
    client->reads = (struct reply_reads){.whole = (request->flags & (REQUEST_SHOWS | REQUEST_CHANGES)) == REQUEST_SHOWS,
                                         .changes = (request->flags & REQUEST_CHANGES) != 0};
    server_turn_begin(client, engine->store);
    const size_t backlog = channel_backlog(&client->channel);
    enum err err = request->answer(engine, client, frame);
    turn_end(engine, client, request, backlog);
    if (err == OK) descent_deed(engine, client, request);
    const bool held = acting_of(engine)->held;
    err = acting_end(engine, err);
    return held ? second_person_hold(engine, client, frame, request, bytes_of_text("erase")) : err;
}

enum err second_person_ask(struct engine *engine, struct client *client, const struct frame *frame) {
    struct waiting_act act;
    struct buf kept = {0};
    bool confirmed = false;
    enum err err = second_person_confirms(engine, client, frame, &act, &kept, &confirmed);
    if (confirmed) {
        /* The right to confirm stands in for the right to make the request, which the first person had. */
        struct frame again = {.type = (enum frame_type)act.type, .tag = frame->tag, .body = act.body, .fd = -1};
        const struct request *request = request_find(requests_all(), &again);
        err = request_good(engine, client, &again, request);
        if (err == OK) err = carry_out(engine, client, &again, request, act.by);
    }
    buf_free(&kept);
    return err;
}

/* False: the request must wait, and is to be read again in a later round. */
static bool dispatch(struct engine *engine, struct client *client, struct frame *frame) {
    if (frame->type == FRAME_ASK_AS && client->process != 0) {
        principal_ask(engine, client, frame);
        return true;
    }
    const struct request *request = request_find(requests_all(), frame);
    if (request && route_holds(engine, client, request)) return false;
    engine->counters.questions++;
    principal_begins(&client->principal, request && (request->flags & REQUEST_CORRECTS));
    enum err err = request ? rights_good(engine, client, request) : OK;
    if (err == OK) err = request_good(engine, client, frame, request);
    if (err == OK) err = second_person_reason(client, &engine->policy, request);
    if (err == OK) err = second_person_waits(engine, client, frame, request);
    if (err == OK) err = carry_out(engine, client, frame, request, NULL);
    server_end(client, frame->tag, err);
    return true;
}

/* One request at a time: answers come in order, and a client that waits for the disk does not run ahead of it. */
static bool waiting(const struct client *client) {
    return client->naming || client->later || client->closing || channel_backlog(&client->channel) > 1024 * 1024;
}

static void frames_go_on(struct engine *engine, struct client *client) {
    struct frame frame;
    enum err err = OK;
    while (!waiting(client)) {
        const size_t unread = client->channel.in_used;
        err = channel_next(&client->channel, &frame);
        if (err != OK) break;
        if (!dispatch(engine, client, &frame)) {
            client->channel.in_used = unread;
            break;
        }
    }
    ledger_access_turn(engine, client);
    if (err != OK && err != ERR_NOT_FOUND) client->closing = true;
}

/* Sends the queued replies and closes. Replies whose ledger row is not yet on disk are dropped. */
static void last_words(struct engine *engine, struct client *client) {
    bool said = client->channel.fd >= 0 && !ledger_access_holds(engine, client);
    if (said && channel_flush(&client->channel) != OK) log_debug("a client left before its answer");
    client_end(engine, client);
}

void server_client(struct engine *engine, struct client *client) {
    if (!publishing_of(client)->stalled && channel_fill(&client->channel) != OK) {
        client_end(engine, client); /* uncommitted items were never acknowledged */
        return;
    }
    frames_go_on(engine, client);
    if (client->closing) last_words(engine, client);
}

void server_progress(struct engine *engine) {
    outbox_drain(engine);
    statement_drain(engine);
    versions_go_on(engine);
    turns_take(engine); /* before the frames that wait for a turn to end */
    for (size_t i = 0; i < CONTROL_CLIENTS_MAX && !engine->stopping; i++) {
        struct client *client = &engine->clients[i];
        if (!client->used) continue;
        publish_look(engine, client);
        if (client->go_on) {
            server_turn_begin(client, engine->store);
            *acting_of(engine) = acting_client_of(client)->later;
            const struct request *request = acting_of(engine)->request;
            const size_t backlog = channel_backlog(&client->channel);
            server_end(client, client->tag, acting_end(engine, client->go_on(engine, client)));
            turn_end(engine, client, request, backlog);
        }
        if (!waiting(client)) frames_go_on(engine, client);
        if (client->closing || client->channel.fd < 0) last_words(engine, client);
    }
}
