/* net_pipe: a link through a carrier. ZeroMQ connects to a port on the loopback and speaks CURVE there, as client or as server.
   This file moves those bytes to and from the engine, whose core wraps them in PIPE messages. It sees only what CURVE has
   encrypted. PROTOCOL.md 7.5 */
#define _GNU_SOURCE /* accept4 */
#include "gossip/records/limits.h"
#include "node/base/clock.h"
#include "node/net/net_state.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <sys/socket.h>
#include <unistd.h>

#define TELL_BYTES (LIMIT_PIPE_WINDOW_BYTES / 4) /* so many that were taken are worth a message of their own */

static void descriptor_close(int *fd) {
    if (*fd >= 0) close(*fd);
    *fd = -1;
}

void net_pipe_free(struct net_pipe *pipe) {
    if (!pipe) return;
    descriptor_close(&pipe->listener);
    descriptor_close(&pipe->local);
    buf_free(&pipe->in);
    free(pipe);
}

static bool socket_connect(struct net *net, struct net_link *link) {
    struct curve_limits limits = net_limits;
    limits.handshake_ms = NET_DIAL_MS; /* each step passes two lines and three engines */
    const uint8_t *secret = net->curve + CURVE_KEY_BYTES;
    const enum err err = link->pipe->calls ? curve_socket_dealer(&link->socket, &limits, net->curve, secret, link->key)
                                           : curve_socket_answerer(&link->socket, &limits, secret);
    return err == OK && curve_socket_monitor(&link->monitor, &link->socket) == OK &&
           zmq_connect(link->socket.handle, link->endpoint) == 0;
}

void net_pipe_open(struct net *net, uint64_t number, struct bytes body) {
    if (number % 2 == 0 || net_link_by_number(net, number) || body.size != 1 + CURVE_KEY_BYTES) {
        log_warn("the engine opens a pipe wrongly, with link number %llu: ignored", (unsigned long long)number);
        return;
    }
    struct net_link *link = net_link_new(net, number);
    if (!link) {
        net_tell(net, FRAME_NET_DOWN, number, bytes_of_text(reach_text(REACH_FULL)));
        return;
    }
    memcpy(link->key, body.data + 1, CURVE_KEY_BYTES);
    link->deadline_ms = clock_monotonic_ms() + NET_DIAL_MS;
    link->pipe = malloc(sizeof *link->pipe);
    if (link->pipe)
        *link->pipe = (struct net_pipe){.calls = body.data[0] != 0, .listener = tunnel_listen(link->endpoint), .local = -1};
    if (!link->pipe || link->pipe->listener < 0 || !socket_connect(net, link))
        net_link_down(net, link, "no socket could be created");
}

/* Whoever has broken the window, the other end or the carrier, it only ends the pipe. */
void net_pipe_take(struct net *net, struct net_link *link, struct bytes body) {
    struct net_pipe *pipe = link->pipe;
    struct cursor cursor = cursor_of(body);
    const uint64_t taken = cursor_u64(&cursor);
    const bool sound = !cursor.failed && taken >= pipe->taken && taken <= pipe->sent &&
                       pipe->received + pipe->in.size + cursor.left - pipe->told <= LIMIT_PIPE_WINDOW_BYTES;
    if (sound) buf_put(&pipe->in, cursor_take(&cursor, cursor.left));
    pipe->taken = taken;
    if (!sound || pipe->in.failed) net_link_down(net, link, "more came through the pipe than its window allows");
}

static size_t room_bytes(const struct net *net, const struct net_pipe *pipe) {
    return net_engine_behind(net) ? 0 : MIN(LIMIT_PIPE_WINDOW_BYTES - (pipe->sent - pipe->taken), LIMIT_PIPE_PIECE_BYTES);
}

/* The socket's monitor reports the end. */
static void local_check(struct net_pipe *pipe, ssize_t moved) {
    if (moved == 0 || (moved < 0 && errno != EAGAIN && errno != EINTR)) descriptor_close(&pipe->local);
}

static void bytes_give(struct net_pipe *pipe) {
    const ssize_t given = send(pipe->local, pipe->in.data, pipe->in.size, MSG_NOSIGNAL);
    local_check(pipe, given);
    if (given <= 0) return;
    pipe->received += (size_t)given;
    pipe->in.size -= (size_t)given;
    memmove(pipe->in.data, pipe->in.data + given, pipe->in.size);
}

void net_pipe_step(struct net *net, struct net_link *link) {
    struct net_pipe *pipe = link->pipe;
    uint8_t body[8 + LIMIT_PIPE_PIECE_BYTES];
    if (pipe->listener >= 0 && (pipe->local = accept4(pipe->listener, NULL, NULL, SOCK_NONBLOCK | SOCK_CLOEXEC)) >= 0)
        descriptor_close(&pipe->listener);
    if (pipe->local >= 0 && pipe->in.size > 0) bytes_give(pipe);
    for (ssize_t got = 1; got > 0 && pipe->local >= 0;) {
        const size_t room = room_bytes(net, pipe);
        got = room > 0 ? recv(pipe->local, body + 8, room, 0) : 0;
        if (room > 0) local_check(pipe, got);
        if (got <= 0 && pipe->received - pipe->told < TELL_BYTES) return;
        put_be64(body, pipe->told = pipe->received);
        pipe->sent += (size_t)MAX(got, 0);
        net_tell(net, FRAME_NET_PIPED, link->number, bytes_of(body, 8 + (size_t)MAX(got, 0)));
    }
}

struct pollfd net_pipe_poll(const struct net *net, const struct net_pipe *pipe) {
    if (pipe->listener >= 0) return (struct pollfd){.fd = pipe->listener, .events = POLLIN};
    const short events = (short)((room_bytes(net, pipe) > 0 ? POLLIN : 0) | (pipe->in.size > 0 ? POLLOUT : 0));
    return (struct pollfd){.fd = events != 0 ? pipe->local : -1, .events = events};
}
