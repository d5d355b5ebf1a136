/* net_dial: outbound links: one DEALER and one attempt each; the engine decides about the next. */
#include "node/net/address_kind.h"
#include "node/net/net_state.h"
#include "node/net/proxy.h"
#include "node/base/clock.h"
#include "node/base/fields.h"

#include <errno.h>
#include <string.h>

static void dial_refuse(struct net *net, uint64_t number, const char *reason) {
    net_tell(net, FRAME_NET_DOWN, number, bytes_of_text(reason));
}

/* PROTOCOL.md 7.1: where a certificate's address leads is judged here, by what will really be connected to. `vouched`: kinds that the
   engine knows to be in use or pinned. */
static bool address_good(const struct net *net, struct bytes endpoint, unsigned vouched) {
    unsigned kind = endpoint_literal(endpoint, false) ? address_kind(endpoint) : proxy_target_kind(endpoint);
    if (kind == ADDRESS_PUBLIC) return true;
    if (kind == ADDRESS_NOWHERE) return false;
    if (net->settings.listen[0] != 0) vouched |= address_kind(bytes_of_text(net->settings.listen));
    return (kind & vouched) != 0 || (kind == ADDRESS_PRIVATE && address_kind_from(endpoint) == ADDRESS_PRIVATE);
}

/* Null, or the reason why no attempt could be started. */
static const char *socket_connect(struct net *net, struct net_link *link, const char *endpoint) {
    const uint8_t *curve = link->guest ? link->guest_curve : net->curve;
    if (curve_socket_dealer(&link->socket, &net_limits, curve, curve + CURVE_KEY_BYTES, link->key) != OK ||
        curve_socket_monitor(&link->monitor, &link->socket) != OK)
        return "no socket could be created";
    return zmq_connect(link->socket.handle, endpoint) == 0 ? NULL : zmq_strerror(errno);
}

static const char *tunnel_begin(struct net *net, struct net_link *link, struct bytes proxy) {
    char text[ENDPOINT_BYTES_MAX] = "";
    memcpy(text, proxy.data, proxy.size);
    link->tunnel = tunnel_open(text, link->endpoint, &net->settings.proxy_login);
    return link->tunnel != NULL ? NULL : "no socket could be created";
}

void net_dial(struct net *net, uint64_t number, struct bytes body, bool guest) {
    if (number % 2 == 0 || net_link_by_number(net, number) != NULL) {
        log_warn("the engine dials with link number %llu, which is not free: ignored", (unsigned long long)number);
        return;
    }
    struct cursor cursor = cursor_of(body);
    struct bytes guest_curve = cursor_take(&cursor, guest ? 2 * CURVE_KEY_BYTES : 0);
    struct bytes key = cursor_take(&cursor, CURVE_KEY_BYTES);
    unsigned vouched = cursor_u8(&cursor);
    struct bytes endpoint = cursor_take(&cursor, cursor.left);
    const struct bytes first_hop = fields_split(&endpoint, ' ');
    if (cursor.failed || !endpoint_literal(first_hop, false)) {
        dial_refuse(net, number, "not a literal endpoint");
        return;
    }
    const bool proxied = endpoint.size > 0;
    if (!proxied) endpoint = first_hop;
    if (!address_good(net, endpoint, vouched)) {
        dial_refuse(net, number, reach_text(REACH_ADDRESS_KIND));
        return;
    }
    struct net_link *link = net_link_count(net, true) < net->settings.links_max ? net_link_new(net, number) : NULL;
    if (link == NULL) {
        dial_refuse(net, number, reach_text(REACH_FULL));
        return;
    }
    link->guest = guest;
    if (guest) memcpy(link->guest_curve, guest_curve.data, guest_curve.size);
    memcpy(link->key, key.data, key.size);
    memcpy(link->endpoint, endpoint.data, endpoint.size);
    link->deadline_ms = clock_monotonic_ms() + NET_DIAL_MS;
    const char *problem = proxied ? tunnel_begin(net, link, first_hop) : socket_connect(net, link, link->endpoint);
    if (problem != NULL) net_link_down(net, link, problem);
}

/* The link has no socket yet. It gets one when its tunnel is open. */
static void tunnel_look(struct net *net, struct net_link *link, uint64_t now_ms) {
    const enum tunnel_state state = tunnel_state(link->tunnel);
    if (link->closing || (state == TUNNEL_OPENING && now_ms < link->deadline_ms)) return;
    link->reason =
        state == TUNNEL_OPEN ? socket_connect(net, link, tunnel_endpoint(link->tunnel)) : reach_text(tunnel_failure(link->tunnel));
    link->closing = link->reason != NULL;
    link->deadline_ms = now_ms + NET_DIAL_MS;
}

static const char *handshake_failed(const struct net_link *link) {
    return link->reason != NULL ? link->reason : reach_text(REACH_STRANGER);
}

/* No connection was established. A peer that was silent for ZeroMQ's whole timeout does not answer; in other cases the operating
   system knows the reason. */
static void unconnected(struct net_link *link, uint64_t now_ms) {
    enum reach reach = REACH_SILENT;
    /* With a proxy, nothing is ever sent to the endpoint itself. */
    if (link->tunnel == NULL && link->pipe == NULL && now_ms + REACH_ASK_MS < link->deadline_ms)
        link->reach_fd = reach_ask(link->endpoint, &reach);
    link->reason = reach_text(reach);
    link->closing = link->reach_fd < 0;
    link->asked_ms = now_ms;
}

static void reach_look(struct net_link *link, uint64_t now_ms) {
    enum reach reach;
    if (link->reach_fd < 0 || !reach_step(link->reach_fd, now_ms - link->asked_ms >= REACH_ASK_MS, &reach)) return;
    link->reach_fd = -1;
    link->reason = reach_text(reach);
    link->closing = true;
}

void net_dial_step(struct net *net, struct net_link *link, uint64_t now_ms) {
    unsigned event;
    uint32_t value;
    if (link->tunnel != NULL && link->socket.sock == NULL) tunnel_look(net, link, now_ms);
    if (link->monitor.sock == NULL) return;
    while (curve_monitor_next(&link->monitor, &event, &value)) {
        switch (event) {
        case ZMQ_EVENT_CONNECTED:
            link->connection = (int)value;
            curve_guard_opened(&net->door.guard, link->connection, false, 0, now_ms);
            break;
        case ZMQ_EVENT_HANDSHAKE_SUCCEEDED: /* who has called through a pipe is known with its first message */
            if (!link->pipe || link->pipe->calls) net_link_up(net, link, true, link->pipe ? "" : link->endpoint);
            break;
        case ZMQ_EVENT_HANDSHAKE_FAILED_AUTH: link->reason = reach_text(REACH_NOT_ADMITTED); break;
        case ZMQ_EVENT_HANDSHAKE_FAILED_NO_DETAIL: link->reason = handshake_failed(link); break;
        case ZMQ_EVENT_DISCONNECTED:
            /* That the other side broke the protocol is told by no event of its own. */
            if (!link->up) link->reason = handshake_failed(link);
            curve_guard_closed(&net->door.guard, link->connection);
            link->connection = -1;
            link->closing = true;
            link->socket.check = true;
            break;
        case ZMQ_EVENT_CLOSED:
            if (!link->up && link->reach_fd < 0 && !link->closing) unconnected(link, now_ms);
            break;
        default: break;
        }
    }
    link->monitor.check = false;
    reach_look(link, now_ms);
    if (!link->up && !link->closing && now_ms >= link->deadline_ms) {
        link->reason = reach_text(REACH_SILENT);
        link->closing = true;
    }
}
