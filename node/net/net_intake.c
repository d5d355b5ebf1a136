/* net_intake: bounds what waits in ZeroMQ. Its own bound cannot be used (net_limits.c), so it reads whatever the kernel has. A
   connection of which too much waits is held: the kernel takes no more of its data, and TCP slows the sender down. */
#include "node/net/net_state.h"

#define BEHIND_MS 20 /* between looks while nothing is taken out of ZeroMQ */

struct intake {
    bool crowded;   /* too much waits in all: everybody is held */
    uint64_t bytes; /* found waiting in this look */
};

static void link_watch(struct net *net, struct net_link *link, uint64_t delivered, uint64_t undelivered, bool reading) {
    const enum net_life life = net_watch_look(&link->watch, delivered, undelivered, reading, net->guard_ms);
    if (life == NET_RECEIVING) net_tell(net, FRAME_NET_RECEIVING, link->number, bytes_of(nullptr, 0));
    if (life == NET_DEAD) net_link_down(net, link, "it has fallen silent");
}

/* `link` is null for a connection that has none. */
static void connection_look(struct net *net, struct intake *intake, int fd, struct net_link *link) {
    struct curve_connection *connection = curve_guard_at(&net->door.guard, fd);
    if (!connection || connection->cut || connection->looked_ms == net->guard_ms) return;
    connection->looked_ms = net->guard_ms;
    const uint64_t undelivered = curve_guard_undelivered_bytes(connection);
    const bool over = undelivered > NET_UNDELIVERED_BYTES_MAX;
    const bool drained = link && link->number % 2 == 1 ? !link->socket.check : !net->door.router.check && !net->invite.router.check;
    /* Nothing has come in since the last look, and every whole message was taken out: what remains is one without an end. */
    const bool endless = over && connection->held && drained;
    const char *reason = endless ? "it sends without ever completing a message" : "it sends faster than this node can read";
    intake->bytes += undelivered - (link && link->watch.floor < undelivered ? link->watch.floor : 0);
    if (!endless && curve_guard_hold(connection, over || intake->crowded)) {
        if (link && link->up)
            link_watch(net, link, connection->delivered_bytes, undelivered, !connection->held && !net_engine_behind(net));
    } else if (link) {
        net_link_cut(net, link, reason);
    } else {
        log_warn("a connection without a link is closed: %s", reason);
        curve_guard_cut(&net->door.guard, fd);
    }
}

void net_intake_ended(struct net *net, int fd) {
    const struct curve_connection *connection = curve_guard_at(&net->door.guard, fd);
    if (connection && net_engine_behind(net)) net->left_bytes += curve_guard_undelivered_bytes(connection);
}

int net_intake_step(struct net *net, uint64_t now_ms) {
    const bool behind = net_engine_behind(net);
    const int every_ms = behind ? BEHIND_MS : CURVE_GUARD_MS;
    if (!behind && !net->door.router.check) net->left_bytes = 0;
    if (now_ms - net->guard_ms < (uint64_t)every_ms) return every_ms;
    net->guard_ms = now_ms;
    struct intake intake = {.crowded = net->waiting_bytes + net->left_bytes > NET_WAITING_BYTES_MAX && (behind || net->unread)};
    for (size_t i = net->link_count; i-- > 0;) connection_look(net, &intake, net->links[i]->connection, net->links[i]);
    for (int fd = 0; fd < net->door.guard.used_end; fd++) connection_look(net, &intake, fd, nullptr);
    net->waiting_bytes = intake.bytes;
    return every_ms;
}
