/* The engine's side of the hook process: the engine stores that process's last report and forwards clients' requests to it. No
   object passes through here. To reload hooks.yaml, the engine asks the parent process, which reads the file itself; so a
   compromised engine cannot name a program to start. */
#include "node/control/requests_processes.h"
#include "node/engine/base/policy/principals.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/serving/tools/hooks.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/engine/base/ledger/ledger.h"
#include "node/engine/serving/tools/reload.h"
#include "node/engine/sharing/siblings/two_persons.h"

#include <string.h>

static struct client *process_of(struct engine *engine) {
    for (size_t i = 0; i < CONTROL_CLIENTS_MAX; i++)
        if (engine->clients[i].used && hook_client_of(&engine->clients[i])->on) return &engine->clients[i];
    return NULL;
}

/* --- reload --- */

static void reload_done(struct engine *engine, bool changed) {
    struct hook_desk *desk = hook_desk_of(engine);
    const struct told_reload told = {desk->reload_count, changed};
    const uint64_t all[RELOADED_COUNT] = {[RELOADED_POLICY_CHANGED] = desk->policy_changed,
                                          [RELOADED_HOOKS_CHANGED] = changed,
                                          [RELOADED_HOOKS] = desk->reload_count,
                                          [RELOADED_TWO_PERSONS_KEPT] = two_persons_contested(engine)};
    if (desk->reloader && desk->with_policy)
        (void)server_counts(desk->reloader, desk->reload_tag, all, RELOADED_COUNT);
    else if (desk->reloader)
        server_record(desk->reloader, FRAME_ANSWER_DONE, desk->reload_tag, told_reload_schema(), &told);
    desk->reloader = NULL;
    desk->reload_waits = desk->reload_fresh = false;
}

static enum err reload_begin(struct engine *engine, struct client *client, const struct frame *frame, bool with_policy) {
    struct hook_desk *desk = hook_desk_of(engine);
    if (desk->reloader) return server_refuse_as(client, ERR_BUSY, "hook.reloading");
    if (!with_policy) ledger_act(engine, NULL, client, "hook", "reload");
    desk->with_policy = with_policy;
    desk->reload_waits = desk->reload_fresh = false;
    if (channel_send(&engine->child.parent, FRAME_RELOAD, ++desk->reload_number, bytes_of(NULL, 0)) != OK)
        return server_refuse_as(client, ERR_CLOSED, "node.stopping");
    desk->reloader = client;
    desk->reload_tag = frame->tag;
    return OK;
}

enum err hooks_ask_reload(struct engine *engine, struct client *client, const struct frame *frame) {
    return reload_begin(engine, client, frame, false);
}

enum err hooks_ask_reload_all(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_name *ask = frame->record;
    char message[POLICY_FILE_ERROR_MAX];
    enum err err = reload_policy_check(engine, message);
    if (err != OK) return server_refuse_as(client, err, "hook.reload-refused", WITH(why, message));
    err = reload_begin(engine, client, frame, true);
    if (err == OK) hook_desk_of(engine)->by_signal = bytes_equal_text(ask->name, RELOAD_BY_SIGNAL);
    return err;
}

/* Reloads the policy after the hooks were reloaded. Returns false, and sends the client an error, if the policy file has become
   invalid since it was checked. */
static bool policy_follows(struct engine *engine) {
    struct hook_desk *desk = hook_desk_of(engine);
    char message[POLICY_FILE_ERROR_MAX];
    const enum err err = reload_policy(engine, desk->reloader, desk->by_signal, &desk->policy_changed, message);
    if (err == OK) return true;
    server_end(desk->reloader, desk->reload_tag, server_refuse_as(desk->reloader, err, "hook.policy-refused", WITH(why, message)));
    desk->reloader = NULL;
    return false;
}

void hooks_reloaded(struct engine *engine, const struct frame *frame) {
    struct hook_desk *desk = hook_desk_of(engine);
    struct proc_reloaded told;
    if (!proc_reloaded_read(&told, frame->body)) return;
    desk->reload_count = told.hooks;
    if (told.err == OK && told.hooks == 0) principals_hooks(engine, bytes_of(NULL, 0)); /* no process starts that would say so */
    if (frame->tag != desk->reload_number || !desk->reloader) return;
    if (told.err == OK && desk->with_policy && !policy_follows(engine)) return;
    if (told.err != OK) {
        server_end(desk->reloader, desk->reload_tag,
                   server_refuse_as(desk->reloader, told.err, "hook.reload-refused", WITH(why, told.why)));
        desk->reloader = NULL;
    } else if (!told.changed || told.hooks == 0) {
        reload_done(engine, told.changed);
    } else {
        desk->reload_waits = true;
    }
}

/* --- reports from the hook process, and requests to it --- */

enum err hooks_ask_tell(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_hook_tell *ask = frame->record;
    struct hook_desk *desk = hook_desk_of(engine);
    if (!hook_client_of(client)->on) return server_refuse_as(client, ERR_FORMAT, "hook.reporter");
    buf_clear(&desk->document);
    buf_put(&desk->document, ask->document);
    desk->count = ask->hooks;
    desk->failing = ask->failing;
    (void)server_counts(client, frame->tag, NULL, 0);
    if (desk->reload_fresh) reload_done(engine, true);
    return OK;
}

enum err hooks_ask_list(struct engine *engine, struct client *client, const struct frame *frame) {
    struct buf document = {0};
    if (hook_desk_of(engine)->document.size == 0) return server_refuse_as(client, ERR_NOT_FOUND, "hook.none");
    buf_put(&document, bytes_of_buf(&hook_desk_of(engine)->document));
    return server_document(client, frame->tag, &document);
}

uint64_t hooks_run(struct engine *engine, struct bytes name) {
    struct client *process = process_of(engine);
    if (!process) return 0;
    const struct told_hook told = {++hook_desk_of(engine)->number, name};
    server_record(process, FRAME_ANSWER_HOOK, hook_client_of(process)->tag, told_hook_schema(), &told);
    return told.number;
}

enum err hooks_ask_run(struct engine *engine, struct client *client, const struct frame *frame) {
    const uint64_t number = hooks_run(engine, ((const struct ask_named *)frame->record)->name);
    return number != 0 ? server_counts(client, frame->tag, &number, 1) : server_refuse_as(client, ERR_NOT_FOUND, "hook.none");
}

enum err hooks_ask_attach(struct engine *engine, struct client *client, const struct frame *frame) {
    struct client *before = process_of(engine);
    if (before) hook_client_of(before)->on = false;
    hook_client_of(client)->on = true;
    hook_client_of(client)->tag = frame->tag;
    hook_desk_of(engine)->reload_fresh = hook_desk_of(engine)->reload_waits;
    return OK;
}

void hooks_leave(struct engine *engine, struct client *client) {
    if (hook_desk_of(engine)->reloader == client) hook_desk_of(engine)->reloader = NULL;
    if (!hook_client_of(client)->on) return;
    buf_free(&hook_desk_of(engine)->document);
    hook_desk_of(engine)->count = hook_desk_of(engine)->failing = 0;
}
