#include "node/cmd/partners/guest_link.h"

#include "crypto/secret.h"
#include "node/base/clock.h"
#include "node/identity/guest.h"
#include "node/net/net.h"
#include "node/net/proxy.h"

#include <netdb.h>
#include <poll.h>
#include <stdio.h>

#define ADDRESSES_MAX 8
#define CONNECT_MS    10000
#define REACH_MS      1500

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

/* Describes why no connection could be made. */
static const char *silence(const struct guest_link *line, const char *endpoint) {
    if (line->proxied) return reach_text(line->proxy_failure);
    enum reach reach = REACH_SILENT;
    int fd = reach_ask(endpoint, &reach);
    uint64_t deadline_ms = clock_monotonic_ms() + REACH_MS;
    while (fd >= 0 && !reach_step(fd, clock_monotonic_ms() >= deadline_ms, &reach)) zclock_sleep(20);
    return reach_text(reach);
}

/* The addresses of the first hop: the proxy, or else the inviting node. */
static size_t resolve(struct guest_link *line, char out[][ENDPOINT_BYTES_MAX]) {
    char host[ENDPOINT_HOST_MAX], address[NI_MAXHOST], proxy[ENDPOINT_BYTES_MAX];
    struct addrinfo wanted = {.ai_socktype = SOCK_STREAM}, *found = NULL;
    uint16_t port = 0;
    size_t count = 0;
    snprintf(proxy, sizeof proxy, "tcp://%s", line->config->proxy_socks5);
    const bool split = endpoint_split(bytes_of_text(line->proxied ? proxy : line->target), host, &port) == OK;
    int failed = split ? getaddrinfo(host, NULL, &wanted, &found) : EAI_NONAME;
    if (failed != 0 && line->proxied)
        snprintf(line->problem, sizeof line->problem, "proxy.socks5: %s cannot be resolved (%s)", line->config->proxy_socks5,
                 gai_strerror(failed));
    else if (failed != 0)
        snprintf(line->problem, sizeof line->problem,
                 "the address in the code, %s, cannot be resolved (%s): compare the part before the '/', or ask for the address",
                 line->code->host, gai_strerror(failed));
    if (failed != 0) return 0;
    for (const struct addrinfo *at = found; at && count < ADDRESSES_MAX; at = at->ai_next) {
        if (getnameinfo(at->ai_addr, at->ai_addrlen, address, sizeof address, NULL, 0, NI_NUMERICHOST) != 0) continue;
        int size = snprintf(out[count], ENDPOINT_BYTES_MAX, at->ai_family == AF_INET6 ? "tcp://[%s]:%u" : "tcp://%s:%u", address,
                            (unsigned)port);
        if (size > 0 && size < ENDPOINT_BYTES_MAX) count++;
    }
    freeaddrinfo(found);
    return count;
}

enum err guest_link_open(struct guest_link *line) {
    char endpoints[ADDRESSES_MAX][ENDPOINT_BYTES_MAX];
    snprintf(line->target, sizeof line->target, "tcp://%s:%u", line->code->host, (unsigned)line->code->port);
    line->proxied = line->config->proxy_socks5[0] && !proxy_bypassed(line->config->proxy_except, line->target);
    if (line->proxied && proxy_login_read(&line->login, line->config->proxy_login, line->problem) != OK) return ERR_NOT_FOUND;
    size_t count = resolve(line, endpoints);
    bool answered = false;
    for (size_t i = 0; i < count; i++) {
        for (int tries = 0; tries < GUEST_TRIES_MAX; tries++) {
            enum attempt result = attempt(line, endpoints[i]);
            if (result == ATTEMPT_UP) return OK;
            if (result == ATTEMPT_SILENT) break;
            answered = true;
            zclock_sleep(GUEST_TRY_PAUSE_MS);
        }
    }
    line_close(line);
    if (answered) {
        snprintf(line->problem, sizeof line->problem,
                 "%s answers, but not to this code: it was mistyped, has been used, is older than an hour or was cancelled.\n"
                 "Compare it with your partner's, character by character; else ask for a new one (`comity invite`)",
                 line->code->host);
        return ERR_KEY;
    }
    if (count > 0)
        snprintf(line->problem, sizeof line->problem,
                 "no connection to %s, port %u: %s.\nIs the address before the '/' right, and your partner's node running?",
                 line->code->host, (unsigned)line->code->port, silence(line, endpoints[0]));
    return ERR_NOT_FOUND;
}

/* --- sending and receiving --- */

enum err guest_link_send(struct guest_link *line, struct invitation_message *message) {
    struct buf body = {0};
    enum err err = invitation_write(&body, line->keys, false, message);
    if (err == OK && zmq_send(line->socket.handle, body.data, body.size, ZMQ_DONTWAIT) < 0) err = ERR_CLOSED;
    buf_free(&body);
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
