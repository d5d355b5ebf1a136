/* Watchers: the web process and the live feed's process are notified at once of new objects, and of changes to their permitted
   clients. */
#include "node/control/requests_processes.h"
#include "node/engine/base/policy/principals.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/siblings/shared_access.h"
#include "node/engine/sharing/siblings/shown.h"
#include "node/access/access_files.h"
#include "node/engine/holdings/objects/versions.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/engine/base/ledger/ledger.h"
#include "node/engine/base/policy/group_names.h"
#include "node/engine/serving/query/watch.h"
#include "node/engine/holdings/recall/withdrawals/tombstones.h"
#include "node/engine/sharing/siblings/origins.h"

#include <stdio.h>

#define ACT_BYTES_MAX 128
/* how long the web and live processes have to confirm that they received a changed file of tokens or clients; shorter than the
   command line's timeout */
#define FILES_MS 8000

static void file_send(struct engine *engine, struct client *client, enum frame_type type,
                      void (*read)(struct engine *engine, struct buf *told)) {
    SCOPED struct buf file = {0};
    read(engine, &file);
    server_answer(client, type, watching_of(client)->tag, file.failed ? bytes_of(NULL, 0) : bytes_of_buf(&file));
    watching_of(client)->unsaid += (watching_of(client)->files & CONTROL_WATCH_SAYS) != 0;
}

static void files_send(struct engine *engine, struct client *client, unsigned files) {
    if (files & watching_of(client)->files & CONTROL_WATCH_TOKENS)
        file_send(engine, client, FRAME_ANSWER_TOKENS, principals_tokens);
    if (files & watching_of(client)->files & CONTROL_WATCH_CLIENTS)
        file_send(engine, client, FRAME_ANSWER_CLIENTS, principals_clients);
}

/* Sends the watching process the position of the newest readable object and of the newest withdrawal. */
static void newest_send(struct engine *engine, struct client *client) {
    struct told_newest newest = {.gone = tombstones_of(engine)->last};
    uint64_t end = store_cursor_end(engine->store);
    if (store_newest(engine->store, &newest.cursor, &newest.added_us) != OK) return;
    if (shown_matters(engine)) newest.added_us = UINT64_MAX;
    server_record(client, FRAME_ANSWER_WATCH, watching_of(client)->tag, told_newest_schema(), &newest);
    watching_of(client)->end = end;
    watching_of(client)->gone = newest.gone;
}

enum err watch_begin(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_watch *ask = frame->record;
    unsigned files = CONTROL_WATCH_SAYS; /* allow each process only the access file of its own clients */
    if (client->principal.role == BY_WEB) files |= CONTROL_WATCH_TOKENS;
    if (client->principal.role == BY_LIVE) files |= CONTROL_WATCH_CLIENTS;
    watching_of(client)->on = true;
    watching_of(client)->files = (unsigned)ask->files & files;
    watching_of(client)->tag = frame->tag;
    files_send(engine, client, CONTROL_WATCH_TOKENS | CONTROL_WATCH_CLIENTS);
    newest_send(engine, client);
    versions_begin(engine);
    return OK;
}

static void news_tell(struct engine *engine, struct client *client) {
    /* Send news only when the watcher has read all earlier frames, so that a slow watcher gets just the newest state. */
    bool news =
        store_cursor_end(engine->store) != watching_of(client)->end || tombstones_of(engine)->last != watching_of(client)->gone;
    if (channel_backlog(&client->channel) == 0 && news) newest_send(engine, client);
}

static void files_send_all(struct engine *engine, unsigned files) {
    for (size_t i = 0; i < CONTROL_CLIENTS_MAX; i++)
        if (engine->clients[i].used && watching_of(&engine->clients[i])->on) files_send(engine, &engine->clients[i], files);
}

void watch_files(struct engine *engine, unsigned changed) {
    if (changed & (1u << ACCESS_TOKENS | 1u << ACCESS_CONSTITUENTS)) {
        group_names_tokens(engine);
        files_send_all(engine, CONTROL_WATCH_TOKENS);
    }
    if (changed & 1u << ACCESS_CLIENTS) files_send_all(engine, CONTROL_WATCH_CLIENTS);
    if (changed & 1u << ACCESS_GUESTS) (void)principals_guests(engine);
}

static enum err files_go_on(struct engine *engine, struct client *client) {
    bool unsaid = false, due = engine_monotonic_ms(engine) >= watching_of(client)->files_due_ms;
    for (size_t i = 0; i < CONTROL_CLIENTS_MAX; i++)
        unsaid |= engine->clients[i].used && watching_of(&engine->clients[i])->on && watching_of(&engine->clients[i])->unsaid > 0;
    if (unsaid && !due) return OK;
    if (unsaid) return server_refuse_as(client, ERR_BUSY, "token.unconfirmed");
    return server_counts(client, client->tag, NULL, 0);
}

/* Sends a changed file of tokens or live clients to the web or live process. The operator gets the reply only when the processes
   have confirmed the file, so that a removed client is already being refused. */
static enum err files_again(struct engine *engine, struct client *client, const struct frame *frame, unsigned files) {
    log_event(LOG_ADMIN_ACT, LOG_FIELDS(LOG_TEXT("act", "tokens"), LOG_NUMBER("uid", client->uid), LOG_NUMBER("pid", client->pid)),
              "user %u: tokens", (unsigned)client->uid);
    files_send_all(engine, files);
    origins_asked_by(engine, files == CONTROL_WATCH_TOKENS ? ACCESS_TOKENS : ACCESS_CLIENTS, client);
    if (files == CONTROL_WATCH_TOKENS) origins_asked_by(engine, ACCESS_CONSTITUENTS, client);
    access_changed(engine);
    server_later(client, frame->tag, files_go_on);
    watching_of(client)->files_due_ms = engine_monotonic_ms(engine) + FILES_MS;
    return OK;
}

enum err watch_held(struct engine *engine, struct client *client, const struct frame *frame) {
    (void)engine;
    (void)frame;
    watching_of(client)->unsaid -= watching_of(client)->unsaid > 0;
    return OK;
}

enum err watch_tokens(struct engine *engine, struct client *client, const struct frame *frame) {
    group_names_tokens(engine);
    return files_again(engine, client, frame, CONTROL_WATCH_TOKENS);
}

enum err watch_clients(struct engine *engine, struct client *client, const struct frame *frame) {
    const bool live = client->principal.role == BY_LIVE;
    char about[ACT_BYTES_MAX];
    struct ask_name act;
    if (live && told_counts_read(watching_of(client)->live.counts, CONTROL_LIVE_COUNT, frame->body)) {
        watching_of(client)->live.told = true;
        return server_counts(client, frame->tag, NULL, 0);
    }
    if (live || !ask_name_read(&act, frame->body) || act.name.size >= sizeof about)
        return server_refuse_as(client, ERR_FORMAT, "question.malformed");
    snprintf(about, sizeof about, "%.*s", (int)act.name.size, (const char *)act.name.data);
    ledger_act(engine, NULL, client, "live client", about);
    return files_again(engine, client, frame, CONTROL_WATCH_CLIENTS);
}

void watch_work(struct engine *engine) {
    for (size_t i = 0; i < CONTROL_CLIENTS_MAX; i++)
        if (engine->clients[i].used && watching_of(&engine->clients[i])->on) news_tell(engine, &engine->clients[i]);
}

const struct live_counts *watch_live(const struct engine *engine) {
    for (size_t i = 0; i < CONTROL_CLIENTS_MAX; i++)
        if (engine->clients[i].used && watching_of(&engine->clients[i])->live.told) return &watching_of(&engine->clients[i])->live;
    return NULL;
}
