#include "node/engine/serving/query/blocklist_ask.h"

#include "node/engine/holdings/blocking/neverblock.h"
#include "node/engine/base/ledger/ledger.h"
#include "node/engine/serving/query/turns.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/engine/base/runtime/runtime.h"

#include <stdlib.h>

#define STEP_SPANS  4
#define FRAME_BYTES (128 * 1024)
/* The first list of a large store takes longer than a client waits for a silent engine. So a reply sends a frame this often, even
   an empty one. */
#define SILENT_MS 5000

void blocklist_ask_left(struct engine *engine, struct client *client) {
    struct blocklist_reply *reply = blocklist_reply_of(client);
    if (!reply->list) return;
    reply->list->senders -= reply->sending;
    blocklist_leave(engine, reply->list);
    free(reply->changes);
    buf_free(&reply->out);
    *reply = (struct blocklist_reply){0};
}

/* --- sending --- */

static const char *who_asks(const struct client *client) { return client->principal.name[0] ? client->principal.name : "local"; }

static void out_send(struct client *client) {
    struct blocklist_reply *reply = blocklist_reply_of(client);
    server_answer(client, FRAME_ANSWER_VALUES, client->tag, bytes_of_buf(&reply->out));
    client->closing |= reply->out.failed;
    buf_clear(&reply->out);
}

/* Appends one change of the block list to the reply: a value to block or, if `value` is empty, the removal of the value with this
   key. */
static void change_put(struct client *client, uint64_t key, struct observable value) {
    struct blocklist_reply *reply = blocklist_reply_of(client);
    (void)blocklist_change_write(&reply->out, &(struct blocklist_change){key, value});
    reply->told.position += value.value.size > 0 ? key : -key;
    reply->told.count++;
    if (reply->out.size >= FRAME_BYTES) out_send(client);
}

/* Should the value `key` be sent to the client while the indicator at `cursor` is being read? Several indicators may contain the
   same value; to avoid duplicates, the value is sent only for the one indicator that the block list records for it. */
static bool wanted(const struct blocklist_reply *reply, uint64_t cursor, uint64_t key) {
    if (reply->told.reset) {
        const struct blockset_value *held = blockset_find(&reply->list->set, key);
        return held && held->cursor == cursor;
    }
    for (size_t i = reply->next; i < reply->count && reply->changes[i].cursor == cursor; i++)
        if (reply->changes[i].key == key) return true;
    return false;
}

static void claims_send(struct engine *engine, struct client *client, struct claims *claims) {
    struct blocklist_reply *reply = blocklist_reply_of(client);
    while (claims_next(claims)) {
        const uint64_t cursor = claims->view.cursor;
        while (reply->next < reply->count && reply->changes[reply->next].cursor < cursor) reply->next++;
        if (!reply->told.reset && (reply->next == reply->count || reply->changes[reply->next].cursor != cursor)) continue;
        for (size_t i = 0; i < claims->view.item.observable_count; i++) {
            const struct observable value = claims->view.item.observables[i];
            const uint64_t key = reply->kinds >> value.kind & 1 ? claim_key(engine, value) : 0;
            if (key != 0 && wanted(reply, cursor, key)) change_put(client, key, value);
        }
    }
    while (reply->next < reply->count && reply->changes[reply->next].cursor <= claims->last) reply->next++;
}

/* Sends the next block list changes to the client. OK: all were sent. ERR_BUSY: more remain, so call again. */
static enum err values_send(struct engine *engine, struct client *client) {
    struct blocklist_reply *reply = blocklist_reply_of(client);
    struct claims *claims = &blocklists_of(engine)->claims;
    for (; reply->next < reply->count && reply->changes[reply->next].cursor == 0; reply->next++) {
        const struct blockset_value *gone = &reply->changes[reply->next];
        if (!client_has_room(client)) return ERR_BUSY;
        change_put(client, gone->key, (struct observable){.kind = (enum observable_kind)gone->kind});
    }
    for (int i = 0; i < STEP_SPANS; i++) {
        if (!reply->told.reset) reply->at = reply->next < reply->count ? reply->changes[reply->next].cursor - 1u : reply->last;
        if (reply->at >= reply->last || reply->at >= claims_end(engine)) return OK;
        const enum err err = claims_after(claims, engine, reply->at);
        if (err != OK) return err;
        claims_send(engine, client, claims);
        reply->at = claims->last;
    }
    return ERR_BUSY;
}

static enum err sending_begin(struct engine *engine, struct blocklist_reply *reply) {
    const uint64_t position = reply->told.position;
    const enum err err =
        position == 0 ? ERR_NOT_FOUND : blockset_since(&reply->list->set, reply->kinds, position, &reply->changes, &reply->count);
    if (err != OK && err != ERR_NOT_FOUND) return err;
    if (err == ERR_NOT_FOUND) reply->told = (struct told_blocklist){.reset = true};
    const bool empty = blockset_position(&reply->list->set, reply->kinds) == 0;
    reply->last = empty ? 0 : claims_end(engine);
    reply->sending = true;
    reply->list->senders++;
    return OK;
}

/* --- the request --- */

static enum err go_on(struct engine *engine, struct client *client) {
    struct blocklist_reply *reply = blocklist_reply_of(client);
    const uint64_t now_ms = engine_monotonic_ms(engine);
    enum err err = OK;
    if (!client_has_room(client)) return OK;
    if (!reply->sending) err = blocklist_refresh(engine, reply->list, reply->goal);
    if (err == OK && !reply->sending) err = sending_begin(engine, reply);
    if (err == OK) {
        const uint64_t before = reply->told.count;
        reply->list->sent_ms = now_ms;
        err = values_send(engine, client);
        ledger_session_shown(engine, client, POLICY_BLOCKING, who_asks(client), reply->told.count - before);
    }
    if (err == ERR_BUSY && now_ms >= reply->sign_ms) {
        reply->sign_ms = now_ms + SILENT_MS;
        out_send(client);
    }
    if (err == ERR_BUSY) return OK;
    if (err == OK) {
        reply->told.more = reply->told.position != blockset_position(&reply->list->set, reply->kinds);
        if (reply->out.size > 0 || reply->out.failed) out_send(client);
        server_record(client, FRAME_ANSWER_DONE, client->tag, told_blocklist_schema(), &reply->told);
    }
    blocklist_ask_left(engine, client);
    return err == OK ? OK : server_refuse_as(client, err, "blocklist.unreadable", WITH(why, err_text(err)));
}

enum err blocklist_ask(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_blocklist *ask = frame->record;
    struct blocklist_reply *reply = blocklist_reply_of(client);
    if (!(client->principal.exits >> POLICY_BLOCKING & 1)) return server_refuse_as(client, ERR_DENIED, "exit.nothing");
    blocklist_ask_left(engine, client);
    const enum err err = blocklist_enter(engine, &client->principal, &reply->list);
    if (err == ERR_BUSY) return server_refuse_as(client, err, "blocklist.busy", WITH(count, BLOCKLISTS_MAX));
    if (err != OK) return err;
    neverblock_fresh(engine);
    reply->goal = blocklist_goal(engine, reply->list);
    reply->kinds = ask->kinds != 0 ? ask->kinds : ~0u;
    reply->told.position = ask->position;
    reply->sign_ms = engine_monotonic_ms(engine) + SILENT_MS;
    ledger_session_look(engine, client, POLICY_BLOCKING, who_asks(client));
    server_later(client, frame->tag, go_on);
    return go_on(engine, client);
}

uint64_t blocklist_ask_due_ms(const struct engine *engine) {
    uint64_t due_ms = UINT64_MAX;
    for (size_t i = 0; i < CONTROL_CLIENTS_MAX; i++) {
        const struct client *client = &engine->clients[i];
        if (!client->used || client->go_on != go_on || !client_has_room(client)) continue;
        const struct blocklist_reply *reply = blocklist_reply_of(client);
        const uint64_t until_ms = reply->sending ? 0 : blocklist_frozen_ms(reply->list);
        if (until_ms < due_ms) due_ms = until_ms;
    }
    return due_ms;
}
