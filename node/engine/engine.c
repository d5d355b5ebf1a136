#include "node/engine/engine.h"

#include "crypto/selftest.h"
#include "node/engine/engine_confine.h"
#include "node/engine/modules.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/base/policy/policy_file.h"
#include "node/engine/base/policy/principals.h"
#include "node/engine/holdings/recall/withdrawals/visibility.h"
#include "node/engine/sharing/carriers/custody.h"
#include "node/engine/sharing/ingest/load.h"
#include "node/process/sandbox.h"
#include "node/process/scribe.h"
#include "node/process/unpacker.h"
#include "node/engine/sharing/ingest/logs.h"
#include "node/engine/sharing/ingest/reader.h"
#include "node/engine/holdings/objects/versions.h"
#include "node/engine/upkeep.h"
#include "node/engine/sharing/publish/publishing.h"
#include "node/engine/serving/query/fetch.h"
#include "node/engine/serving/query/query.h"
#include "node/engine/server.h"
#include "node/engine/holdings/objects/valueids.h"
#include "node/engine/holdings/recall/recalls.h"
#include "node/engine/sharing/delivery/makeup.h"
#include "node/store/handover.h"

#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static void follow_ups(struct engine *engine) {
    for (size_t i = 0; i < engine->follow_up_count && !engine->stopping; i++) {
        struct follow_up follow_up = engine->follow_ups[i];
        switch (follow_up.kind) {
        case ACTION_LOAD_ENTRIES: load_entries(engine, &follow_up); break;
        case ACTION_LOAD_PAYLOAD: load_payload(engine, &follow_up); break;
        case ACTION_LOAD_KEY: load_key(engine, &follow_up); break;
        case ACTION_KEEP: custody_asked(engine, &follow_up); break;
        case ACTION_SCAN: load_scan(engine, &follow_up); break;
        case ACTION_STORE_PAYLOAD: reader_refused(engine, follow_up.ticket); break;
        case ACTION_CHAIN: logs_load_known(engine, follow_up.agency_id); break;
        default: break;
        }
    }
    engine->follow_up_count = 0;
    publisher_go_on(engine);
}

/* --- input --- */

typedef void frame_function(struct engine *engine, const struct frame *frame);

/* `fresh`: the channel is readable. Otherwise only the frames that start-up left in the buffer are handled, which poll would not
   report. */
static void serve(struct engine *engine, struct channel *channel, frame_function *handle, bool parent, bool fresh) {
    struct frame frame;
    const enum err filled = fresh ? channel_fill(channel) : OK;
    enum err next = OK;
    while (!engine->stopping && channel->fd >= 0 && (next = channel_next(channel, &frame)) == OK) {
        store_gather(engine->store, true);
        handle(engine, &frame);
        follow_ups(engine);
        store_gather(engine->store, false);
    }
    /* Nothing behind a frame that cannot be read would ever be answered. */
    const bool garbled = next != OK && next != ERR_NOT_FOUND;
    if (garbled && parent) engine_fail(engine, "a frame of the parent process cannot be read: %s", err_text(next));
    if ((filled == OK && !garbled) || channel->fd < 0) return;
    if (parent)
        engine->stopping = true;
    else
        channel_close(channel);
}

static void on_store(struct engine *engine) {
    uint64_t ticket;
    struct own_entry own;
    enum err err = OK;
    while (!engine->stopping && (err = store_completed(engine->store, &ticket)) == OK) {
        struct event event = {.kind = EVENT_STORED, .stored = {.ticket = ticket}};
        engine_must_step(engine, &event);
        const bool is_own = publisher_stored(engine, ticket, &own);
        if (is_own && own.type == ENTRY_PREKEY) upkeep_prekey_stored(engine);
        if (is_own && own.type == ENTRY_BLOCK) makeup_block_stored(engine, own.seq, own.returns);
        modules_stored(engine, ticket);
        follow_ups(engine);
    }
    /* PROTOCOL.md 4.4: after a failed sync nothing more is acknowledged. */
    if (err == OK || err == ERR_NOT_FOUND || engine->stopping) return;
    log_event(LOG_STORE_FAILED, LOG_FIELDS(LOG_TEXT("why", err_text(err))), "a write to the store failed: %s",
              err == ERR_FULL ? "the disk is full" : store_why(engine->store));
    engine_fail(engine, "the store failed (%s): %s%s", err_text(err), store_why(engine->store),
                err == ERR_CORRUPT ? ". Run `comity rebuild`" : "");
}

/* --- the loop --- */

#define ROUND_MS 60000 /* the longest wait when idle */

enum { POLL_PARENT, POLL_NET, POLL_KEY, POLL_STORE, POLL_SCRIBE, POLL_UNPACKER, POLL_LISTENER, POLL_CLIENTS };

static void poll_channel(struct pollfd *out, const struct channel *channel) {
    *out = (struct pollfd){.fd = channel->fd, .events = POLLIN};
    if (channel_backlog(channel) > 0) out->events |= POLLOUT;
}

#define STORE_PENDING_MAX 8 /* pending commits; above this, the network is not read */

static void poll_fill(struct engine *engine, struct pollfd *fds) {
    poll_channel(&fds[POLL_PARENT], &engine->child.parent);
    poll_channel(&fds[POLL_NET], &engine->child.peers[ROLE_NET]);
    if (store_pending(engine->store) > STORE_PENDING_MAX) fds[POLL_NET].events &= ~POLLIN;
    poll_channel(&fds[POLL_KEY], &engine->child.peers[ROLE_KEY]);
    fds[POLL_STORE] = (struct pollfd){.fd = store_fd(engine->store), .events = POLLIN};
    fds[POLL_SCRIBE] = (struct pollfd){.fd = scribe_fd(), .events = POLLIN};
    fds[POLL_UNPACKER] = (struct pollfd){.fd = unpacker_fd(), .events = POLLIN};
    fds[POLL_LISTENER] = (struct pollfd){.fd = engine->listener, .events = POLLIN};
    for (size_t i = 0; i < CONTROL_CLIENTS_MAX; i++) {
        const struct client *client = &engine->clients[i];
        fds[POLL_CLIENTS + i] = (struct pollfd){.fd = -1};
        if (!client->used || client->naming) continue; /* read later, so a client that exits at once is still served */
        poll_channel(&fds[POLL_CLIENTS + i], &client->channel);
        if (ledger_access_holds(engine, client)) fds[POLL_CLIENTS + i].events &= ~POLLOUT;
        if (publishing_of(client)->stalled || channel_backlog(&client->channel) > 1024 * 1024)
            fds[POLL_CLIENTS + i].events &= ~POLLIN;
    }
}

static void flush(struct channel *channel) {
    if (channel->fd >= 0 && channel_backlog(channel) > 0 && channel_flush(channel) != OK) channel_close(channel);
}

/* True: a client has room again. Its reply may have paused for want of it, and no event would wake that reply. */
static bool flush_all(struct engine *engine) {
    bool again = false;
    flush(&engine->child.parent);
    flush(&engine->child.peers[ROLE_KEY]);
    flush(&engine->child.peers[ROLE_NET]);
    for (struct client *client = engine->clients; client < engine->clients + CONTROL_CLIENTS_MAX; client++) {
        if (!client->used || ledger_access_holds(engine, client)) continue;
        const bool full = !client_has_room(client);
        flush(&client->channel);
        again = again || (full && client_has_room(client));
    }
    return again;
}

static void poll_handle(struct engine *engine, struct pollfd *fds) {
    const short ready = POLLIN | POLLHUP | POLLERR;
    if (fds[POLL_PARENT].revents & ready) serve(engine, &engine->child.parent, engine_on_parent, true, true);
    if (fds[POLL_SCRIBE].revents & ready && !engine->stopping) scribe_lost();
    if (fds[POLL_UNPACKER].revents & ready && !engine->stopping) unpacker_lost();
    if (fds[POLL_STORE].revents & ready) on_store(engine);
    if (fds[POLL_KEY].revents & ready && fds[POLL_KEY].fd == engine->child.peers[ROLE_KEY].fd)
        serve(engine, &engine->child.peers[ROLE_KEY], engine_on_key, false, true);
    if (fds[POLL_NET].revents & ready && fds[POLL_NET].fd == engine->child.peers[ROLE_NET].fd)
        serve(engine, &engine->child.peers[ROLE_NET], engine_on_net, false, true);
    if (fds[POLL_LISTENER].revents & ready) server_accept(engine);
    for (size_t i = 0; i < CONTROL_CLIENTS_MAX && !engine->stopping; i++) {
        struct client *client = &engine->clients[i];
        if (client->used && fds[POLL_CLIENTS + i].fd == client->channel.fd && fds[POLL_CLIENTS + i].revents)
            server_client(engine, client);
    }
}

uint64_t engine_due_ms(const struct engine *engine) {
    if (engine->again || valueids_of(engine)->going_on) return 0;
    uint64_t due_ms = modules_due_ms(engine), core_ms = gossip_deadline(engine->gossip);
    if (core_ms < due_ms) due_ms = core_ms;
    return engine->upkeep_due_ms < due_ms ? engine->upkeep_due_ms : due_ms;
}

bool engine_round(struct engine *engine, int wait_ms) {
    struct pollfd fds[POLL_CLIENTS + CONTROL_CLIENTS_MAX];
    poll_fill(engine, fds);
    uint64_t now_ms = engine_monotonic_ms(engine), due_ms = engine_due_ms(engine);
    (void)valueids_busy(valueids_of(engine)); /* clears the flag, so it forces only one round */
    if (due_ms <= now_ms)
        wait_ms = 0;
    else if (due_ms - now_ms < (uint64_t)wait_ms)
        wait_ms = (int)(due_ms - now_ms);
    int ready = poll(fds, sizeof fds / sizeof *fds, wait_ms);
    if (ready < 0) return false;
    modules_round_begin(engine);
    poll_handle(engine, fds);
    server_progress(engine);
    const bool again = flush_all(engine); /* the other processes need not wait for the modules' work */
    if (!engine->stopping && gossip_deadline(engine->gossip) <= engine_monotonic_ms(engine)) {
        struct event event = {.kind = EVENT_TICK};
        engine_must_step(engine, &event);
    }
    follow_ups(engine);
    if (!engine->stopping) epochs_resume(engine);
    if (!engine->stopping) upkeep_tick(engine);
    modules_work(engine);
    engine->again = flush_all(engine) || again;
    return ready > 0 || due_ms <= now_ms;
}

/* --- between long rounds --- */

#define LONG_ROUND_MS 2
#define SILENCE_MS    2 /* a command that has its answer sends its next question sooner */
#define SERVE_MS      200
#define COMMAND_MS    1000 /* after so long, a client is no short command */

static bool ledger_awaited(const struct engine *engine) {
    for (size_t i = 0; i < CONTROL_CLIENTS_MAX; i++)
        if (engine->clients[i].used && ledger_access_holds(engine, &engine->clients[i])) return true;
    return false;
}

/* A tool's call at the web process is several requests, like a command. */
static bool web_asks(const struct engine *engine) {
    for (const struct client *client = engine->clients; client < engine->clients + CONTROL_CLIENTS_MAX; client++) {
        if (!client->used || client->process != ROLE_WEB) continue;
        if (ledger_access_holds(engine, client) || poll(&(struct pollfd){.fd = client->channel.fd, .events = POLLIN}, 1, 0) > 0)
            return true;
    }
    return false;
}

void engine_commands_serve(struct engine *engine, uint64_t round_ms, uint64_t *new_until_ms) {
    struct pollfd fds[POLL_CLIENTS + CONTROL_CLIENTS_MAX], listener = {.fd = engine->listener, .events = POLLIN};
    uint64_t now_ms = engine_monotonic_ms(engine);
    const uint64_t end_ms = now_ms + (round_ms < SERVE_MS ? round_ms : SERVE_MS);
    if (poll(&listener, 1, 0) > 0 || web_asks(engine)) *new_until_ms = now_ms + COMMAND_MS;
    for (; now_ms < *new_until_ms && now_ms < end_ms && !engine->stopping; now_ms = engine_monotonic_ms(engine)) {
        poll_fill(engine, fds);
        if (poll(fds, sizeof fds / sizeof *fds, ledger_awaited(engine) ? (int)(end_ms - now_ms) : SILENCE_MS) <= 0) break;
        poll_handle(engine, fds);
        follow_ups(engine);
        (void)flush_all(engine);
        engine->again = true; /* the modules have not seen these events, so the next round must not sleep */
    }
}

static void rounds_run(struct engine *engine) {
    uint64_t new_until_ms = 0;
    while (!engine->stopping) {
        const uint64_t began_ms = engine_monotonic_ms(engine);
        const bool behind = engine_due_ms(engine) <= began_ms;
        (void)engine_round(engine, ROUND_MS);
        const uint64_t round_ms = engine_monotonic_ms(engine) - began_ms;
        if (behind && round_ms >= LONG_ROUND_MS) engine_commands_serve(engine, round_ms, &new_until_ms);
    }
}

/* --- start and end --- */

/* Before the sandbox closes, and before the first foreign byte. */
static bool policy_load(struct engine *engine, char why[static 256]) {
    char message[POLICY_FILE_ERROR_MAX];
    bool found;
    enum err err = policy_file_read_dir(&engine->policy, engine->settings.dir, &found, message);
    if (err != OK) snprintf(why, 256, "the policy file is refused: %.200s", message);
    if (err == OK && found) ledger_policy(engine);
    return err == OK;
}

int engine_prepare(struct engine *engine, char why[static 256]) {
    snprintf(why, 256, "its settings are not understood");
    if (!engine_settings_read(&engine->settings, bytes_of(engine->child.settings, engine->child.settings_bytes)))
        return PROC_EXIT_INTERNAL;
    proc_child_settings_free(&engine->child);
    log_open("engine", engine->settings.log_level);
    if (!policy_load(engine, why)) return PROC_EXIT_REFUSED;
    random_init_kernel(&engine->random);
    engine->codec = block_codec_new();
    engine->names = calloc(TRUST_FILES_MAX + 1, sizeof *engine->names);
    snprintf(why, 256, "out of memory");
    if (!engine->codec || !engine->names || modules_prepare(engine) != OK) return PROC_EXIT_INTERNAL;
    snprintf(why, 256, "the control socket cannot be bound in its directory (is the path too long?)");
    if (server_init(engine) != OK) return PROC_EXIT_INTERNAL;
    engine->landlock_abi = sandbox_landlock_abi();
    engine_program_note();
    return 0;
}

int engine_open(struct engine *engine, char why[static 256]) {
    engine->started_ms = engine_wall_ms(engine);
    engine->started_monotonic_ms = engine_monotonic_ms(engine);
    enum err err = upkeep_open(engine, why);
    if (err != OK) return err == ERR_BUSY || err == ERR_KEY || err == ERR_VERSION ? PROC_EXIT_REFUSED : PROC_EXIT_INTERNAL;
    engine_take_over(engine);
    publisher_key_restarted(engine); /* sends the end of this node's log to the key process */
    serve(engine, &engine->child.parent, engine_on_parent, true, false);
    serve(engine, &engine->child.peers[ROLE_KEY], engine_on_key, false, false);
    serve(engine, &engine->child.peers[ROLE_NET], engine_on_net, false, false);
    versions_start(engine);
    return 0;
}

struct engine *engine_new(int parent_fd, const struct clock *clock) {
    struct engine *engine = calloc(1, sizeof *engine);
    if (!engine) return NULL;
    engine->clock = clock;
    engine->listener = -1;
    engine->modules = engine_modules();
    engine->act = engine_act;
    engine->completed = on_store;
    if (proc_child_start(&engine->child, ROLE_ENGINE, parent_fd) == OK && modules_new(engine, engine_modules()) == OK)
        return engine;
    proc_child_end(&engine->child);
    modules_end(engine, engine_modules());
    free(engine);
    return NULL;
}

int engine_free(struct engine *engine) {
    int code = engine->exit_code;
    server_free(engine);
    modules_free(engine);
    attempts_free(&engine->attempts);
    gossip_close(engine->gossip);
    if (engine->store) store_close(engine->store);
    scribe_stop();
    actions_free(&engine->actions);
    block_codec_free(engine->codec);
    labelmap_free(&engine->labels);
    idset_free(&engine->ids);
    buf_free(&engine->scratch), buf_free(&engine->scratch_entry), buf_free(&engine->scratch_page), buf_free(&engine->own_prekeys),
        buf_free(&engine->renew_draft);
    free(engine->names), free(engine->follow_ups);
    policy_file_free(&engine->policy);
    random_wipe(&engine->random);
    proc_child_end(&engine->child);
    modules_end(engine, engine_modules());
    free(engine);
    return code;
}

/* --- the process --- */

static int start(struct engine *engine, char why[static 256]) {
    const char *what = "libsodium";
    if (selftest_sealing(&what) != OK)
        return snprintf(why, 256, "the cryptographic self-test '%s' failed", what), PROC_EXIT_INTERNAL;
    if (policy_selftest(&what) != OK)
        return snprintf(why, 256, "the self-test of the policy failed at '%s'", what), PROC_EXIT_INTERNAL;
    int code = engine_prepare(engine, why);
    if (code != 0) return code;
    if (engine_confine(engine->settings.dir, why) != OK) return PROC_EXIT_INTERNAL;
    return engine_open(engine, why);
}

int engine_main(int parent_fd) {
    char why[256] = "";
    struct engine *engine = engine_new(parent_fd, NULL);
    if (!engine) return PROC_EXIT_FAILED;
    int code = start(engine, why);
    if (code != 0) {
        engine->stopping = true;
        engine->exit_code = proc_child_fatal(&engine->child, code, "the engine cannot start: %s", why);
    }
    /* The first round may be long after an upgrade, and "ready" promises an answer. */
    if (!engine->stopping) (void)engine_round(engine, 0);
    if (!engine->stopping && proc_child_ready(&engine->child) != OK) engine->stopping = true;
    rounds_run(engine);
    if (code == 0 && store_handover_pays(engine->store)) engine_hand_over(engine);
    return engine_free(engine);
}
