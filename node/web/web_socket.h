/* web_socket: what the two HTTPS servers, the web process and the portal, do alike below their requests: the listener, the versions
   of TLS, and how often a client may come. */
#ifndef NODE_WEB_SOCKET_H
#define NODE_WEB_SOCKET_H

#include "crypto/bytes.h"

#define WEB_TLS_PRIORITIES "SECURE128:-VERS-ALL:+VERS-TLS1.3:+VERS-TLS1.2:%SERVER_PRECEDENCE"
#define WEB_CLIENTS_MAX    4096 /* whose requests are counted at once */

struct MHD_Connection;
struct sockaddr;
struct web_door;

/* Listens on "tcp://ADDRESS:PORT"; call it before the sandbox closes. -1: see errno. */
int web_listen(const char *endpoint);

/* The same for all connections of one client, as far as that can be known. */
uint64_t web_sockaddr_key(const struct sockaddr *from, const char *purpose);
uint64_t web_connection_key(struct MHD_Connection *connection);
/* Tells the limiter that a connection has begun or ended. */
void web_door_notify(struct web_door *door, struct MHD_Connection *connection, void **guest, bool closed);

/* Requests of one client: a bucket that fills with time. */
struct web_client {
    uint64_t key, used_ms;
    double tokens;
};
/* Counts one request of `key` in a table of WEB_CLIENTS_MAX. False: it has made more than `rate` a second, or twice that at
   once. */
bool web_rate_take(struct web_client *clients, uint64_t key, unsigned rate) MUST_USE;

#endif
