/* net_link: the table of links: new, found, down, cut. */
#include "node/net/net_state.h"
#include "crypto/secret.h"
#include "node/base/clock.h"

#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#define LINGER_MS 500  /* for messages that were sent just before a close */
#define PARTED_MS 5000 /* by then ZeroMQ has long told of the end */

struct net_link *net_link_new(struct net *net, uint64_t number) {
    if (net->link_count == NET_LINKS_TABLE_MAX) return NULL;
    struct net_link *link = calloc(1, sizeof *link);
    if (link == NULL) return NULL;
    link->number = number;
    link->connection = -1;
    link->socket.fd = link->monitor.fd = link->reach_fd = -1;
    buf_init(&link->queue, 0);
    net->links[net->link_count++] = link;
    return link;
}

struct net_link *net_link_by_number(struct net *net, uint64_t number) {
    struct net_link *recent = net->link_recent;
    if (recent != NULL && recent->number == number) return recent;
    for (size_t i = 0; i < net->link_count; i++) {
        if (net->links[i]->number == number) return net->link_recent = net->links[i];
    }
    return NULL;
}

struct net_link *net_link_by_routing_id(struct net *net, struct bytes routing_id) {
    for (size_t i = 0; i < net->link_count; i++) {
        struct net_link *link = net->links[i];
        if (link->routing_id_bytes > 0 && bytes_equal(bytes_of(link->routing_id, link->routing_id_bytes), routing_id)) return link;
    }
    return NULL;
}

struct net_link *net_link_by_connection(struct net *net, int connection) {
    for (size_t i = 0; i < net->link_count; i++) {
        if (net->links[i]->connection == connection) return net->links[i];
    }
    return NULL;
}

size_t net_link_count(const struct net *net, bool outbound) {
    size_t count = 0;
    for (size_t i = 0; i < net->link_count; i++) count += (net->links[i]->number % 2 == 1) == outbound;
    return count;
}

static void link_destroy(struct net *net, struct net_link *link) {
    bool outbound = link->number % 2 == 1;
    if (outbound) {
        /* The watcher is told to stop first: ZeroMQ's I/O thread would wait for ever for a reader that is gone. */
        if (link->socket.sock != NULL) zmq_socket_monitor(link->socket.handle, NULL, 0);
        curve_socket_close(&link->monitor);
        curve_socket_close(&link->socket);
        tunnel_close(link->tunnel);
        net_pipe_free(link->pipe);
        curve_guard_closed(&net->door.guard, link->connection);
    } else {
        curve_guard_cut(&net->door.guard, link->connection);
    }
    if (link->reach_fd >= 0) close(link->reach_fd);
    buf_free(&link->queue);
    secret_wipe(link->guest_curve, sizeof link->guest_curve);
    free(link);
}

static void link_free(struct net *net, struct net_link *link) {
    for (size_t i = 0; i < net->link_count; i++) {
        if (net->links[i] != link) continue;
        net->links[i] = net->links[--net->link_count];
        break;
    }
    net->link_recent = net->link_inbound_recent = NULL;
    if (link->number % 2 == 0 || !(link->up || link->pipe) || !curve_guard_at(&net->door.guard, link->connection)) {
        link_destroy(net, link);
        return;
    }
    link->parting_ms = clock_monotonic_ms();
    link->parting_next = net->parting;
    net->parting = link;
}

/* A closed socket stops reading as a full one does, with the same way to libzmq's assertion (net_limits.c). So the connection ends
   first, after what was just sent. True: it has ended. */
static bool link_parted(struct net *net, struct net_link *link, uint64_t now_ms) {
    unsigned event;
    uint32_t value;
    while (curve_monitor_next(&link->monitor, &event, &value))
        if (event == ZMQ_EVENT_DISCONNECTED) return true;
    const struct curve_connection *connection = curve_guard_at(&net->door.guard, link->connection);
    if (!connection || now_ms > link->parting_ms + PARTED_MS) return true;
    const bool sent = now_ms >= link->parting_ms + NET_PART_MS && curve_guard_acknowledged_bytes(connection) >= link->wire_bytes;
    if (sent || now_ms >= link->parting_ms + LINGER_MS) shutdown(connection->fd, SHUT_RDWR);
    return false;
}

void net_links_part(struct net *net, uint64_t now_ms, bool all) {
    for (struct net_link **at = &net->parting, *link; (link = *at);) {
        if (all || link_parted(net, link, now_ms)) {
            *at = link->parting_next;
            link_destroy(net, link);
        } else {
            at = &link->parting_next;
        }
    }
}

void net_link_up(struct net *net, struct net_link *link, bool outbound, const char *address) {
    uint8_t body[1 + CURVE_KEY_BYTES + ENDPOINT_BYTES_MAX] = {(outbound ? NET_UP_OUTBOUND : 0) | (link->pipe ? NET_UP_PIPED : 0)};
    memcpy(body + 1, link->key, CURVE_KEY_BYTES);
    memcpy(body + 1 + CURVE_KEY_BYTES, address, strlen(address));
    link->up = true;
    curve_guard_linked(&net->door.guard, link->connection);
    net_send_start(net, link);
    net_watch_start(net, link, clock_monotonic_ms());
    net_tell(net, FRAME_NET_UP, link->number, bytes_of(body, 1 + CURVE_KEY_BYTES + strlen(address)));
}

void net_link_down(struct net *net, struct net_link *link, const char *reason) {
    log_debug("link %llu down: %s", (unsigned long long)link->number, reason);
    net_tell(net, FRAME_NET_DOWN, link->number, bytes_of_text(reason));
    link_free(net, link);
}

void net_link_cut(struct net *net, struct net_link *link, const char *reason) {
    char key[17];
    hex_encode(key, bytes_of(link->key, 8));
    log_warn("link %llu of key %s... closed: %s", (unsigned long long)link->number, key, reason);
    net->counts.cut++;
    net_tell(net, FRAME_NET_CUT, link->number, bytes_of_text(reason));
    curve_guard_cut(&net->door.guard, link->connection);
    net_link_down(net, link, reason);
}

void net_links_drop(struct net *net, const char *reason) {
    while (net->link_count > 0) net_link_down(net, net->links[net->link_count - 1], reason);
    curve_guard_cut_strangers(&net->door.guard);
}

void net_links_review(struct net *net) {
    for (size_t i = net->link_count; i-- > 0;) {
        struct net_link *link = net->links[i];
        if (!link->guest && !curve_zap_allowed(&net->door.zap, link->key)) net_link_cut(net, link, "its key may no longer connect");
    }
    /* An admitted peer that has sent nothing yet has no link to check, so all such peers must reconnect. */
    curve_guard_cut_strangers(&net->door.guard);
}

void net_links_closing(struct net *net) {
    for (size_t i = net->link_count; i-- > 0;) {
        struct net_link *link = net->links[i];
        bool outbound = link->number % 2 == 1, drained = outbound ? !link->socket.check : !net->door.router.check;
        if (link->closing && drained) net_link_down(net, link, link->reason != NULL ? link->reason : "the connection ended");
    }
}
