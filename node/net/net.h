/* net: the network process: ZeroMQ and CURVE, nothing else. It knows links, keys and opaque messages. The frames that it receives
   and sends are in node/control/frame.h (FRAME_NET_*).

   Note that CURVE and ZAP are only the first of two checks: the engine's signed HELLO is the second.

   The code that it shares with the live feed is in node/curve/.

   FRAME_READY carries the bound endpoint as its body. */
#ifndef NODE_NET_H
#define NODE_NET_H

#include "gossip/codec/schema.h"
#include "node/base/endpoint.h"
#include "node/base/log.h"
#include "node/net/proxy_login.h"

#define NET_MESSAGE_BYTES_MAX        (512 * 1024) /* one content frame on the wire */
#define NET_LINKS_MAX                2048         /* authenticated, in each direction */
#define NET_STRANGERS_MAX            32           /* inbound connections that have not finished their handshake */
#define NET_SEND_HWM                 64           /* messages per peer */
#define NET_RECEIVE_BUFFER_BYTES     (256 * 1024)
#define NET_UNDELIVERED_BYTES_MAX    (8 * 1024 * 1024)  /* received by the kernel and not yet a delivered message */
#define NET_WAITING_BYTES_MAX        (64 * 1024 * 1024) /* the same of all connections together */
#define NET_SEND_BYTES_MAX           (8 * 1024 * 1024) /* accepted for one peer and not acknowledged by its kernel; then NET_LOSSY */
#define NET_HANDSHAKE_MS             3000
#define NET_HEARTBEAT_MS             10000
#define NET_SILENT_MS                40000 /* without a heartbeat, a message, or NET_PROGRESS_BYTES of one: the link is dead */
#define NET_PROGRESS_BYTES           2048
#define NET_HEARTBEAT_TIMEOUT_MS     600000 /* ZeroMQ's own limits leave time for the largest message at 8 kbit/s */
#define NET_HEARTBEAT_TTL_MS         600000
#define NET_DIAL_MS                  10000             /* from NET_DIAL to NET_UP, else NET_DOWN */
#define NET_ENGINE_BACKLOG_BYTES_MAX (4 * 1024 * 1024) /* to the engine; above it nothing is read from the network */

/* FRAME_SETTINGS of the role. */
struct net_settings {
    enum log_level log_level;
    uint16_t links_max;              /* 1 to NET_LINKS_MAX, the default */
    uint16_t strangers_max;          /* 1 to 1024; NET_STRANGERS_MAX by default */
    char listen[ENDPOINT_BYTES_MAX]; /* "tcp://ADDRESS:PORT", literal; port 0 picks a free one for tests; "": it only dials */
    struct proxy_login proxy_login;
};
SCHEMA_FOR(net_settings);

/* FRAME_NET_COUNTS, since its start. */
struct net_counts {
    uint64_t refused, cut, bytes_in, bytes_out; /* strangers; links */
};
SCHEMA_FOR(net_counts);

/* Defaults: info, NET_LINKS_MAX, NET_STRANGERS_MAX, no listener. */
void net_settings_default(struct net_settings *settings);

/* Of the mesh's sockets (net_limits.c). */
struct curve_limits;
extern const struct curve_limits net_limits;

#endif
