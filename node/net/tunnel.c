#define _GNU_SOURCE /* accept4 */
#include "node/net/tunnel.h"

#include "crypto/secret.h"
#include "node/base/clock.h"
#include "node/net/address_kind.h"
#include "node/net/net.h"
#include "node/net/socks.h"

#include <arpa/inet.h>
#include <errno.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <pthread.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/eventfd.h>
#include <unistd.h>

#define PIECE_BYTES 65536
#define LINGER_MS   1000

/* The buffer for one direction of the tunnel: bytes that were read from one socket and are not yet written to the other. */
struct flow {
    uint8_t bytes[PIECE_BYTES];
    size_t at, end;
};

struct tunnel {
    atomic_int holders; /* reference count, held by the tunnel's owner and by its thread; the last to release the tunnel frees it */
    _Atomic enum tunnel_state state;
    _Atomic enum reach failure;
    /* eventfds: `decided` tells the owner that the handshake has ended; `closed` tells the thread that the owner has closed the
       tunnel */
    int decided, closed;
    char endpoint[TUNNEL_ENDPOINT_BYTES];
    /* Only the tunnel's thread uses the fields from here on. `proxy` is the socket to the SOCKS proxy, `listener` listens on the
       loopback address, and `local` is the connection to libzmq. */
    int proxy, listener, local;
    struct socks socks;
    struct flow flows[2]; /* buffered bytes: [0] from the proxy to libzmq, [1] from libzmq to the proxy */
};

static void descriptor_close(int *fd) {
    if (*fd >= 0) close(*fd);
    *fd = -1;
}

static void sockets_close(struct tunnel *tunnel) {
    descriptor_close(&tunnel->proxy);
    descriptor_close(&tunnel->listener);
    descriptor_close(&tunnel->local);
    secret_wipe(&tunnel->socks, sizeof tunnel->socks);
}

static void release(struct tunnel *tunnel) {
    if (atomic_fetch_sub(&tunnel->holders, 1) > 1) return;
    sockets_close(tunnel);
    descriptor_close(&tunnel->decided);
    descriptor_close(&tunnel->closed);
    free(tunnel);
}

/* --- the thread --- */

/* Waits until `fd` is ready for `events`. False: the tunnel's owner has closed the tunnel, or poll failed. */
static bool ready_wait(const struct tunnel *tunnel, int fd, short events) {
    struct pollfd fds[] = {{.fd = fd, .events = events}, {.fd = tunnel->closed, .events = POLLIN}};
    while (poll(fds, 2, -1) < 0)
        if (errno != EINTR) return false;
    return fds[1].revents == 0;
}

static bool handshake(struct tunnel *tunnel) {
    struct socks *socks = &tunnel->socks;
    while (socks->step < SOCKS_OPEN) {
        uint8_t byte;
        if (!ready_wait(tunnel, tunnel->proxy, socks->out_bytes > 0 ? POLLOUT : POLLIN)) return false;
        if (socks->out_bytes > 0) {
            /* A partial send counts as a failure: the socket's send buffer is empty during the handshake, so it takes these few
               bytes at once. */
            if (send(tunnel->proxy, socks->out, socks->out_bytes, MSG_NOSIGNAL) != (ssize_t)socks->out_bytes) return false;
            socks->out_bytes = 0;
            continue;
        }
        if (recv(tunnel->proxy, &byte, 1, 0) != 1) return false;
        socks_hear(socks, byte);
        atomic_store(&tunnel->failure, socks->failure);
    }
    return socks->step == SOCKS_OPEN;
}

/* Copies bytes in one direction of the tunnel: reads from `from` if the buffer `flow` is empty, then writes the buffer to `to`.
   False: one side has closed its connection, and all that it sent before was passed on. */
static bool flow_move(struct flow *flow, int from, int to) {
    if (flow->at == flow->end) {
        const ssize_t got = recv(from, flow->bytes, sizeof flow->bytes, 0);
        if (got <= 0) return got < 0 && errno == EAGAIN;
        flow->at = 0;
        flow->end = (size_t)got;
    }
    const ssize_t sent = send(to, flow->bytes + flow->at, flow->end - flow->at, MSG_NOSIGNAL);
    if (sent > 0) flow->at += (size_t)sent;
    return sent >= 0 || errno == EAGAIN;
}

static void copy(struct tunnel *tunnel) {
    const int ends[2] = {tunnel->proxy, tunnel->local};
    uint64_t until_ms = 0; /* monotonic time at which copying stops; 0 until the tunnel's owner closes the tunnel */
    while (until_ms == 0 || clock_monotonic_ms() < until_ms) {
        struct pollfd fds[3] = {[2] = {.fd = until_ms == 0 ? tunnel->closed : -1, .events = POLLIN}};
        for (size_t i = 0; i < 2; i++) {
            const bool holds = tunnel->flows[i].at < tunnel->flows[i].end;
            fds[i] = (struct pollfd){.fd = ends[holds ? 1 - i : i], .events = holds ? POLLOUT : POLLIN};
        }
        if (poll(fds, 3, until_ms == 0 ? -1 : LINGER_MS) < 0 && errno != EINTR) return;
        if (fds[2].revents != 0) until_ms = clock_monotonic_ms() + LINGER_MS;
        for (size_t i = 0; i < 2; i++)
            if (fds[i].revents != 0 && !flow_move(&tunnel->flows[i], ends[i], ends[1 - i])) return;
    }
}

static void *thread_main(void *context) {
    struct tunnel *tunnel = context;
    const bool open = handshake(tunnel);
    secret_wipe(&tunnel->socks, sizeof tunnel->socks);
    atomic_store(&tunnel->state, open ? TUNNEL_OPEN : TUNNEL_FAILED);
    (void)eventfd_write(tunnel->decided, 1);
    if (open && ready_wait(tunnel, tunnel->listener, POLLIN))
        tunnel->local = accept4(tunnel->listener, NULL, NULL, SOCK_NONBLOCK | SOCK_CLOEXEC);
    descriptor_close(&tunnel->listener);
    if (tunnel->local >= 0) copy(tunnel);
    sockets_close(tunnel);
    release(tunnel);
    return NULL;
}

/* --- the owner --- */

/* Creates a non-blocking TCP socket whose receive buffer has the same limit as that of a link without a proxy. An accepted
   connection inherits the options. */
static int socket_new(int family) {
    const int fd = socket(family, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0), on = 1, bytes = NET_RECEIVE_BUFFER_BYTES;
    if (fd < 0) return fd;
    (void)setsockopt(fd, IPPROTO_TCP, TCP_NODELAY, &on, sizeof on);
    (void)setsockopt(fd, SOL_SOCKET, SO_RCVBUF, &bytes, sizeof bytes);
    return fd;
}

int tunnel_listen(char endpoint[static TUNNEL_ENDPOINT_BYTES]) {
    struct sockaddr_in address = {.sin_family = AF_INET, .sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
    socklen_t size = sizeof address;
    int fd = socket_new(AF_INET);
    if (fd < 0 || bind(fd, (const struct sockaddr *)&address, size) != 0 || listen(fd, 1) != 0 ||
        getsockname(fd, (struct sockaddr *)&address, &size) != 0)
        descriptor_close(&fd);
    (void)snprintf(endpoint, TUNNEL_ENDPOINT_BYTES, "tcp://127.0.0.1:%u", (unsigned)ntohs(address.sin_port));
    return fd;
}

static bool proxy_dial(struct tunnel *tunnel, const char *proxy) {
    struct sockaddr_storage address;
    socklen_t size;
    if (!address_of_endpoint(bytes_of_text(proxy), &address, &size)) return false;
    tunnel->proxy = socket_new(address.ss_family);
    /* The result of connect is ignored: if the connection to the proxy fails, now or later, the first send reports it. */
    if (tunnel->proxy >= 0) (void)connect(tunnel->proxy, (const struct sockaddr *)&address, size);
    return tunnel->proxy >= 0;
}

struct tunnel *tunnel_open(const char *proxy, const char *target, const struct proxy_login *login) {
    struct tunnel *tunnel = calloc(1, sizeof *tunnel);
    pthread_t thread;
    if (!tunnel) return NULL;
    atomic_init(&tunnel->holders, 2);
    atomic_init(&tunnel->failure, REACH_NO_PROXY);
    tunnel->proxy = tunnel->local = -1;
    tunnel->listener = tunnel_listen(tunnel->endpoint);
    tunnel->decided = eventfd(0, EFD_CLOEXEC);
    tunnel->closed = eventfd(0, EFD_CLOEXEC);
    if (tunnel->decided >= 0 && tunnel->closed >= 0 && socks_begin(&tunnel->socks, target, login) == OK && tunnel->listener >= 0 &&
        proxy_dial(tunnel, proxy) && pthread_create(&thread, NULL, thread_main, tunnel) == 0) {
        (void)pthread_detach(thread);
        return tunnel;
    }
    atomic_store(&tunnel->holders, 1);
    release(tunnel);
    return NULL;
}

int tunnel_fd(const struct tunnel *tunnel) { return tunnel->decided; }
enum tunnel_state tunnel_state(const struct tunnel *tunnel) { return atomic_load(&tunnel->state); }
enum reach tunnel_failure(const struct tunnel *tunnel) { return atomic_load(&tunnel->failure); }
const char *tunnel_endpoint(const struct tunnel *tunnel) { return tunnel->endpoint; }

void tunnel_close(struct tunnel *tunnel) {
    if (!tunnel) return;
    (void)eventfd_write(tunnel->closed, 1);
    release(tunnel);
}
