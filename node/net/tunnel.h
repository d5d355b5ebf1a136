/* tunnel: one connection through a SOCKS5 proxy, offered to libzmq as a port on the loopback. A thread makes the handshake, takes
   one connection at that port, and copies bytes both ways. It sees only what CURVE has encrypted.

   libzmq's own ZMQ_SOCKS_PROXY cannot be used (4.3.4, 4.3.5, socks_connecter.cpp): after a failed attempt it keeps a freed handle,
   so closing the socket aborts the process; it overruns its buffer on a reply that comes in pieces; and it drops the reply's code.
   Nor does libzmq take a descriptor that is already connected. */
#ifndef NODE_TUNNEL_H
#define NODE_TUNNEL_H

#include "node/net/proxy_login.h"
#include "node/net/reach.h"

#define TUNNEL_ENDPOINT_BYTES 32

/* Listens at a free port of the loopback, without blocking, and writes its endpoint for zmq_connect. -1: it cannot. */
int tunnel_listen(char endpoint[static TUNNEL_ENDPOINT_BYTES]);

struct tunnel;

enum tunnel_state { TUNNEL_OPENING, TUNNEL_OPEN, TUNNEL_FAILED };

/* Starts to connect to `target` through the proxy at a literal endpoint. It has no deadline of its own. Null: no descriptor, memory
   or thread is left, or an endpoint is malformed. */
struct tunnel *tunnel_open(const char *proxy, const char *target, const struct proxy_login *login);
/* Returns a descriptor that becomes readable, and stays so, once the tunnel's state is no longer TUNNEL_OPENING. */
int tunnel_fd(const struct tunnel *tunnel);
enum tunnel_state tunnel_state(const struct tunnel *tunnel);
/* Why the tunnel failed, or why it is still opening. */
enum reach tunnel_failure(const struct tunnel *tunnel);
/* "tcp://127.0.0.1:PORT", for zmq_connect once the tunnel is open. */
const char *tunnel_endpoint(const struct tunnel *tunnel);
/* Closes the tunnel without waiting. Bytes that libzmq sends within the next second are still delivered. Null is ignored. */
void tunnel_close(struct tunnel *tunnel);

#endif
