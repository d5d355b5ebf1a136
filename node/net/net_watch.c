/* net_watch: is a link alive? ZeroMQ's heartbeat counts only whole messages, and on a thin line one message takes minutes. So the
   bytes that the kernel has received decide. */
#include "node/net/net_state.h"

#include <sys/param.h>

/* Heartbeats are received, but never come out as messages: a PING and a PONG of 42 bytes at most every 10 s. */
#define HEARTBEAT_MS_A_BYTE 100
#define UNDER_WAY_BYTES     256

void net_watch_start(struct net *net, struct net_link *link, uint64_t now_ms) {
    const struct curve_connection *connection = curve_guard_at(&net->door.guard, link->connection);
    const uint64_t undelivered = connection ? curve_guard_undelivered_bytes(connection) : 0;
    link->watch = (struct net_watch){.alive_ms = now_ms, .floor_ms = now_ms, .floor = undelivered};
}

enum net_life net_watch_look(struct net_watch *watch, uint64_t delivered, uint64_t undelivered, bool reading, uint64_t now_ms) {
    const uint64_t received = delivered + undelivered;
    const uint64_t heartbeats = (MAX(now_ms, watch->floor_ms) - watch->floor_ms) / HEARTBEAT_MS_A_BYTE;
    watch->floor = MIN(undelivered, watch->floor + heartbeats);
    watch->floor_ms += heartbeats * HEARTBEAT_MS_A_BYTE;
    const bool whole = delivered != watch->delivered || !reading;
    const bool under_way = undelivered > watch->floor + UNDER_WAY_BYTES;
    /* While a message is under way, heartbeats are no sign of life: after a damaged length they become part of it. */
    if (!whole && received < watch->received + (under_way ? NET_PROGRESS_BYTES : 1))
        return now_ms > watch->alive_ms + NET_SILENT_MS ? NET_DEAD : NET_ALIVE;
    watch->alive_ms = now_ms;
    watch->delivered = delivered;
    watch->received = received;
    return under_way && !whole ? NET_RECEIVING : NET_ALIVE;
}
