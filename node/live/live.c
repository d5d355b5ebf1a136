/* live: the process of the live feed. Its life: settings, connections to the engine, sandbox, self-test, then one loop. */
#include "node/live/live.h"

#include "crypto/secret.h"
#include "crypto/selftest.h"
#include "node/control/requests_processes.h"
#include "node/control/protocol.h"
#include "node/live/live_state.h"
#include "node/base/log_event.h"
#include "node/base/clock.h"
#include "node/process/sandbox.h"

#include <errno.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define ENGINE_MS   30000
#define COUNTS_MS   1000
#define IDLE_MS     1000
#define SESSIONS_MS 250 /* how soon a clock of a session is looked at */
#define SENDING_MS  4   /* while something is not acknowledged by a kernel */
#define POLL_MAX    (LIVE_LINKS + 6)

static const struct curve_limits limits = {
    .message_bytes_max = LIVE_ASK_BYTES_MAX,
    .receive_hwm = 16,
    .send_hwm = 1000, /* LIVE_WINDOW_BYTES_MAX bounds what stands in it */
    .receive_buffer_bytes = 64 * 1024,
    .handshake_ms = 3000,
    .heartbeat_ms = 10000,
    .heartbeat_timeout_ms = 30000,
    .heartbeat_ttl_ms = 60000,
};

/* --- what the engine tells --- */

static void clients_take(struct live *live, struct bytes file) {
    struct live_clients fresh;
    size_t line;
    enum err err = live_clients_parse(&fresh, file, &line);
    if (err != OK) {
        /* Fail closed: a file that cannot be read admits nobody. */
        log_event(LOG_CLIENTS_BAD, LOG_FIELDS(LOG_NUMBER("line", line)),
                  DIR_CLIENTS ":%zu: %s: no client is admitted until it is corrected", line, err_text(err));
        live_clients_free(&fresh);
    }
    live_clients_free(&live->clients);
    live->clients = fresh;
    if (live->door.router.sock) live_sessions_review(live, clock_monotonic_ms());
}

static enum err newest_take(struct live *live, struct bytes body) {
    struct told_newest newest;
    if (!told_newest_read(&newest, body)) return ERR_FORMAT;
    /* A page may have told of newer ones. */
    if (newest.cursor > live->newest.cursor) live->newest.cursor = newest.cursor;
    if (newest.gone > live->newest.gone) live->newest.gone = newest.gone;
    live->newest_known = true;
    return OK;
}

static enum err watch_take(void *context, const struct frame *frame) {
    struct live *live = context;
    switch (frame->type) {
    case FRAME_ANSWER_CLIENTS: clients_take(live, frame->body); return link_send(&live->links.watch, QUESTION(HELD, ask_nothing));
    case FRAME_ANSWER_WATCH: return newest_take(live, frame->body);
    case FRAME_ANSWER_DONE: return OK; /* our counts were taken */
    default: return ERR_FORMAT;
    }
}

/* Clients, and the newest object, which is told behind them, are known before the door opens. */
static bool watch_begin(struct live *live) {
    struct link *watch = &live->links.watch;
    enum err err = link_send(watch, QUESTION(WATCH, ask_watch, CONTROL_WATCH_CLIENTS | CONTROL_WATCH_SAYS));
    while (err == OK && !live->newest_known) {
        err = link_receive(watch, watch_take, live, ENGINE_MS);
        if (err == ERR_TIMEOUT) err = OK; /* a busy engine is waited for; one that dies closes the link */
    }
    return err == OK;
}

/* For `comity status` and the figures: now and then, when something changed, and once at the start. */
static void counts_tell(struct live *live, uint64_t now_ms) {
    live->counts[CONTROL_LIVE_SESSIONS] = live->session_count;
    live->counts[CONTROL_LIVE_KEYS_REFUSED] = live->door.zap.refused;
    bool same = memcmp(live->counts, live->told, sizeof live->counts) == 0;
    if (live->told_ms > 0 && (same || now_ms - live->told_ms < COUNTS_MS)) return;
    struct buf body = {0};
    live->told_ms = now_ms;
    memcpy(live->told, live->counts, sizeof live->told);
    pack_write_array(&body, CONTROL_LIVE_COUNT);
    for (size_t i = 0; i < CONTROL_LIVE_COUNT; i++) pack_write_uint(&body, live->counts[i]);
    const struct link_question question = {.type = FRAME_ASK_CLIENTS, .body = &body};
    if (link_send(&live->links.watch, &question) != OK) link_pool_break(&live->links, "its connection ended");
    buf_free(&body);
}

/* --- the loop --- */

/* Ends connections that received far more than came out as messages: a message without an end fills memory past every limit of
   ZeroMQ. Whole messages prove that nothing is held back, but for ZeroMQ's own signs of life, which the count forgets then. */
static void guard_step(struct live *live, uint64_t now_ms) {
    curve_guard_limit(&live->door.guard, LIVE_STRANGERS_MAX, now_ms);
    if (now_ms - live->guarded_ms < SESSIONS_MS) return;
    uint64_t before_ms = live->guarded_ms;
    live->guarded_ms = now_ms;
    for (size_t i = 0; i < live->session_count; i++) {
        struct live_session *session = live->sessions[i];
        struct curve_connection *connection = curve_guard_at(&live->door.guard, session->origin.fd);
        if (!connection || connection->cut) continue;
        uint64_t held = curve_guard_undelivered_bytes(connection);
        if (session->heard_ms >= before_ms) {
            connection->delivered_bytes += held;
        } else if (held > LIVE_OVERFULL_BYTES_MAX) {
            log_warn("%s is disconnected: it sends without ever completing a message", session->name);
            curve_guard_cut(&live->door.guard, session->origin.fd);
        }
    }
}

static void parent_read(struct live *live) {
    struct frame frame;
    enum err filled = channel_fill(&live->child.parent), next;
    while ((next = channel_next(&live->child.parent, &frame)) == OK)
        if (frame.type == FRAME_STOP) live->stop = true;
    if (filled != OK || next != ERR_NOT_FOUND) live->stop = true;
}

static void poll_add(struct pollfd *fds, size_t *count, int fd, short events) {
    if (fd >= 0) fds[(*count)++] = (struct pollfd){.fd = fd, .events = events};
}

static void link_add(struct pollfd *fds, size_t *count, const struct channel *channel) {
    poll_add(fds, count, channel->fd, (short)(POLLIN | (channel_backlog(channel) > 0 ? POLLOUT : 0)));
}

static void news_wait(struct live *live, int wait_ms) {
    struct pollfd fds[POLL_MAX];
    size_t count = 0;
    struct curve_listener *door = &live->door;
    poll_add(fds, &count, live->child.parent.fd, POLLIN);
    link_add(fds, &count, &live->links.watch.channel);
    for (size_t i = 0; i < LIVE_LINKS; i++) link_add(fds, &count, &live->links.links[i].channel);
    poll_add(fds, &count, door->zap.socket.fd, POLLIN);
    poll_add(fds, &count, door->monitor.fd, POLLIN);
    poll_add(fds, &count, door->router.fd, POLLIN);
    if (poll(fds, count, wait_ms) < 0 && errno != EINTR) log_warn("poll: %s", strerror(errno));
    /* ZeroMQ's descriptors tell of news, not of what kind: look everywhere. */
    door->router.check = door->router.sock != NULL;
    door->zap.socket.check = door->zap.socket.sock != NULL;
}

static void door_step(struct live *live, uint64_t now_ms) {
    if (!live->door.router.sock) return;
    curve_listener_admit(&live->door, now_ms);
    live_receive(live, now_ms);
    live_sessions_step(live, now_ms);
    guard_step(live, now_ms);
}

/* In how many ms the next turn is due at the latest. */
static int turn(struct live *live) {
    uint64_t now_ms = clock_monotonic_ms();
    bool sending = false;
    parent_read(live);
    link_pool_receive(&live->links, watch_take, live);
    for (size_t i = 0; i < LIVE_LINKS && !live->links.broken; i++) live_link_read(live, &live->asks[i], now_ms);
    door_step(live, now_ms);
    live_pub_step(live, now_ms);
    if (!live->links.broken) live_turn(live, now_ms);
    for (size_t i = 0; i < live->session_count; i++) sending = live_send_step(live, live->sessions[i], now_ms) || sending;
    counts_tell(live, now_ms);
    if (live->stop || live->links.broken) return 0;
    if (curve_socket_pending(&live->door.router) || curve_socket_pending(&live->door.zap.socket)) return 0;
    if (sending) return SENDING_MS;
    return live->session_count > 0 || live->door.guard.used_count > 0 ? SESSIONS_MS : IDLE_MS;
}

/* --- start and end --- */

static bool settings_take(struct live *live) {
    if (!live_settings_read(&live->settings, bytes_of(live->child.settings, live->child.settings_bytes))) return false;
    live->keys = secret_new(2 * CURVE_KEY_BYTES);
    if (!live->keys) return false;
    if (live->settings.keys.size > 0) memcpy(live->keys, live->settings.keys.data, live->settings.keys.size);
    live->settings.keys = bytes_of(NULL, 0);
    proc_child_settings_free(&live->child);
    return true;
}

static int start(struct live *live, char why[static 256]) {
    const char *what = "libsodium";
    snprintf(why, 256, "its settings are not understood");
    if (!settings_take(live)) return PROC_EXIT_FAILED;
    log_open("live", live->settings.log_level);
    if (selftest_run(&what) != OK) return snprintf(why, 256, "the cryptographic self-test '%s' failed", what), PROC_EXIT_FAILED;
    snprintf(why, 256, "the engine does not answer at the control socket");
    if (link_pool_open(&live->links, &live->child) != OK) return PROC_EXIT_FAILED;
    live->facts = web_facts_new();
    live->item = calloc(1, sizeof *live->item);
    if (!live->facts || !live->item) return snprintf(why, 256, "out of memory"), PROC_EXIT_FAILED;
    if (sandbox_enter(ROLE_LIVE, NULL, why) != OK) return PROC_EXIT_INTERNAL;
    if (!watch_begin(live)) return PROC_EXIT_FAILED;
    curve_socket_setup();
    live->zsys_open = true;
    if (live->settings.listen[0]) {
        if (curve_listener_open(&live->door, &limits, live->keys, live->settings.listen, why) != OK) return PROC_EXIT_REFUSED;
        char key[CURVE_KEY_CHARS + 1];
        curve_key_text(key, live->keys);
        log_info("listening on %s, public key %s", live->door.bound, key);
        live_sessions_review(live, clock_monotonic_ms());
    }
    return live_pub_open(live, why) == OK ? 0 : PROC_EXIT_REFUSED;
}

static void end(struct live *live) {
    live_sessions_drop(live);
    curve_listener_end(&live->door);
    live_pub_close(live);
    if (live->zsys_open) curve_socket_teardown();
    link_pool_close(&live->links);
    for (size_t i = 0; i < LIVE_LINKS; i++) buf_free(&live->asks[i].page);
    web_facts_free(live->facts);
    free(live->item);
    live_clients_free(&live->clients);
    secret_free(live->keys);
    proc_child_end(&live->child);
    free(live);
}

int live_main(int parent_fd) {
    struct live *live = calloc(1, sizeof *live);
    char why[256] = "";
    if (!live) return PROC_EXIT_FAILED;
    live->pub.socket.fd = -1;
    link_pool_init(&live->links, 0, LOG_LIVE_LOST);
    curve_listener_init(&live->door, live_connection_ended, live);
    if (proc_child_start(&live->child, ROLE_LIVE, parent_fd) != OK) {
        end(live);
        return PROC_EXIT_FAILED;
    }
    int code = start(live, why);
    if (code != 0)
        code = proc_child_fatal(&live->child, code, "the live process cannot start: %s", why);
    else if (proc_child_ready(&live->child) == OK)
        while (!live->stop && !live->links.broken) news_wait(live, turn(live));
    if (code == 0 && live->links.broken && !live->stop) code = PROC_EXIT_FAILED;
    end(live);
    return code;
}
