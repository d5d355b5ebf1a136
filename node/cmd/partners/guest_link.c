#include "node/cmd/partners/guest_link.h"

#include "crypto/secret.h"
#include "node/base/clock.h"
#include "node/base/endpoint_resolve.h"
#include "node/identity/guest.h"
#include "node/net/net.h"
#include "node/net/proxy.h"

#include <poll.h>
#include <stdio.h>

#define CONNECT_MS 10000
#define REACH_MS   1500

void guest_link_start(struct guest_link *line, const struct invitation_code *code, const struct invitation_keys *keys,
                      const struct config *config) {
    *line = (struct guest_link){.code = code, .keys = keys, .config = config, .socket.fd = -1, .monitor.fd = -1};
    curve_socket_setup();
}

static void line_close(struct guest_link *line) {
    if (line->socket.sock != NULL) zmq_socket_monitor(line->socket.handle, NULL, 0);
    curve_socket_close(&line->monitor);
    curve_socket_close(&line->socket);
    tunnel_close(line->tunnel);
    line->tunnel = NULL;
}

void guest_link_end(struct guest_link *line) {
    line_close(line);
    buf_free(&line->heard);
    secret_wipe(&line->login, sizeof line->login);
    curve_socket_teardown();
}

/* --- connecting --- */

enum attempt { ATTEMPT_UP, ATTEMPT_STRANGER, ATTEMPT_SILENT };

/* Waits until ZeroMQ reports the result of the connection attempt. */
static enum attempt attempt_wait(struct guest_link *line) {
    uint64_t deadline_ms = clock_monotonic_ms() + CONNECT_MS;
    bool connected = false;
    for (;;) {
        uint64_t now_ms = clock_monotonic_ms();
        zmq_pollitem_t item = {line->monitor.handle, 0, ZMQ_POLLIN, 0};
        unsigned event;
        uint32_t value;
        while (curve_monitor_next(&line->monitor, &event, &value)) {
            if (event == ZMQ_EVENT_HANDSHAKE_SUCCEEDED) return ATTEMPT_UP;
            if (event == ZMQ_EVENT_CONNECTED) connected = true;
            if (event == ZMQ_EVENT_DISCONNECTED || event == ZMQ_EVENT_HANDSHAKE_FAILED_AUTH) return ATTEMPT_STRANGER;
            if (event == ZMQ_EVENT_CLOSED && !connected) return ATTEMPT_SILENT;
        }
        if (now_ms >= deadline_ms) return connected ? ATTEMPT_STRANGER : ATTEMPT_SILENT;
        if (zmq_poll(&item, 1, (long)(deadline_ms - now_ms)) < 0) return ATTEMPT_SILENT;
    }
}

static bool tunnel_wait(struct guest_link *line, const char *proxy) {
    line->tunnel = tunnel_open(proxy, line->target, &line->login);
    line->proxy_failure = REACH_NO_PROXY;
    if (!line->tunnel) return false;
    (void)poll(&(struct pollfd){.fd = tunnel_fd(line->tunnel), .events = POLLIN}, 1, CONNECT_MS);
    line->proxy_failure = tunnel_failure(line->tunnel);
    return tunnel_state(line->tunnel) == TUNNEL_OPEN;
}

/* Tries once to connect to the inviting node. `endpoint` is the proxy's address if a proxy is used, else the inviting node's. */
static enum attempt attempt(struct guest_link *line, const char *endpoint) {
    line_close(line);
    if (curve_socket_dealer(&line->socket, &net_limits, line->keys->guest_public, line->keys->guest_secret,
                            line->keys->host_public) != OK ||
        curve_socket_monitor(&line->monitor, &line->socket) != OK)
        return ATTEMPT_SILENT;
    if (line->proxied && !tunnel_wait(line, endpoint)) return ATTEMPT_SILENT;
    if (zmq_connect(line->socket.handle, line->proxied ? tunnel_endpoint(line->tunnel) : endpoint) != 0) return ATTEMPT_SILENT;
    return attempt_wait(line);
}

/* Finds out why no connection could be made. */
static enum reach silence(const struct guest_link *line, const char *endpoint) {
    if (line->proxied) return line->proxy_failure;
    enum reach reach = REACH_SILENT;
    int fd = reach_ask(endpoint, &reach);
    uint64_t deadline_ms = clock_monotonic_ms() + REACH_MS;
    while (fd >= 0 && !reach_step(fd, clock_monotonic_ms() >= deadline_ms, &reach)) zclock_sleep(20);
    return reach;
}

/* Takes the addresses of the first hop: the proxy, or else the inviting node. */
static bool walk_begin(struct guest_link *line, struct address_walk *walk) {
    char proxy[ENDPOINT_BYTES_MAX];
    struct buf list = {0};
    snprintf(proxy, sizeof proxy, "tcp://%s", line->config->proxy_socks5);
    const char *problem = endpoint_resolve(&list, bytes_of_text(line->proxied ? proxy : line->target));
    const bool begun = address_walk_begin(walk, bytes_of_buf(&list), line->worked);
    buf_free(&list);
    if (!problem) problem = "it has no address";
    if (!begun && line->proxied)
        snprintf(line->problem, sizeof line->problem, "proxy.socks5: %s cannot be resolved (%s)", line->config->proxy_socks5,
                 problem);
    else if (!begun)
        snprintf(line->problem, sizeof line->problem,
                 "the address in the code, %s, cannot be resolved (%s): compare the part before the '/', or ask for the address",
                 line->code->host, problem);
    return begun;
}

enum err guest_link_open(struct guest_link *line) {
    snprintf(line->target, sizeof line->target, "tcp://%s:%u", line->code->host, (unsigned)line->code->port);
    line->proxied = line->config->proxy_socks5[0] && !proxy_bypassed(line->config->proxy_except, line->target);
    if (line->proxied && proxy_login_read(&line->login, line->config->proxy_login, line->problem) != OK) return ERR_NOT_FOUND;
    struct address_walk walk = {.proxied = line->proxied, .repeats = GUEST_TRIES_MAX - 1};
    if (!walk_begin(line, &walk)) return ERR_NOT_FOUND;
    for (enum address_step step = ADDRESS_NEXT; step != ADDRESS_OVER;) {
        const char *address = address_walk_present(&walk);
        const enum attempt result = attempt(line, address);
        if (result == ATTEMPT_UP) {
            memcpy(line->worked, address, sizeof line->worked);
            return OK;
        }
        step = address_walk_failed(&walk, result == ATTEMPT_STRANGER ? REACH_STRANGER : silence(line, address));
        if (step == ADDRESS_AGAIN) zclock_sleep(GUEST_TRY_PAUSE_MS);
    }
    line_close(line);
    if (walk.closest == REACH_STRANGER) {
        snprintf(line->problem, sizeof line->problem,
                 "%s answers, but not to this code: it was mistyped, has been used, is older than an hour or was cancelled.\n"
                 "Compare it with your partner's, character by character; else ask for a new one (`comity invite`)",
                 line->code->host);
        return ERR_KEY;
    }
    snprintf(line->problem, sizeof line->problem,
             "no connection to %s, port %u: %s.\nIs the address before the '/' right, and your partner's node running?",
             line->code->host, (unsigned)line->code->port, reach_text(walk.closest));
    return ERR_NOT_FOUND;
}

/* --- sending and receiving --- */

enum err guest_link_send(struct guest_link *line, struct invitation_message *message) {
    SCOPED struct buf body = {0};
    enum err err = invitation_write(&body, line->keys, false, message);
    if (err == OK && zmq_send(line->socket.handle, body.data, body.size, ZMQ_DONTWAIT) < 0) err = ERR_CLOSED;
    return err;
}

enum err guest_link_receive(struct guest_link *line, struct invitation_message *out, unsigned timeout_ms) {
    uint64_t deadline_ms = clock_monotonic_ms() + timeout_ms;
    zmq_msg_t message;
    zmq_msg_init(&message);
    for (;;) {
        if (zmq_msg_recv(&message, line->socket.handle, ZMQ_DONTWAIT) >= 0) {
            buf_clear(&line->heard);
            buf_put_raw(&line->heard, zmq_msg_data(&message), zmq_msg_size(&message));
            zmq_msg_close(&message);
            enum err err = buf_result(&line->heard);
            return err == OK ? invitation_read(out, line->keys, true, bytes_of_buf(&line->heard)) : err;
        }
        unsigned event;
        uint32_t value;
        while (curve_monitor_next(&line->monitor, &event, &value))
            if (event == ZMQ_EVENT_DISCONNECTED) return ERR_CLOSED;
        uint64_t now_ms = clock_monotonic_ms();
        if (now_ms >= deadline_ms) return ERR_TIMEOUT;
        zmq_pollitem_t items[] = {{line->socket.handle, 0, ZMQ_POLLIN, 0}, {line->monitor.handle, 0, ZMQ_POLLIN, 0}};
        if (zmq_poll(items, 2, (long)(deadline_ms - now_ms)) < 0) return ERR_CLOSED;
    }
}
