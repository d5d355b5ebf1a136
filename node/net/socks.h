/* socks: a client's side of the SOCKS5 handshake (RFC 1928), with a user and password (RFC 1929) if the proxy wants them. Pure.
   Host names go to the proxy as they are. The caller sends `out` whenever it is filled, and passes on the proxy's bytes one by one,
   so that nothing of the stream behind the handshake is taken. */
#ifndef NODE_SOCKS_H
#define NODE_SOCKS_H

#include "node/base/endpoint.h"
#include "node/net/proxy_login.h"
#include "node/net/reach.h"

/* in the first three steps, the client awaits the proxy's answer to the offered methods, to the login, and to the connect
   request */
enum socks_step { SOCKS_METHOD, SOCKS_LOGIN, SOCKS_REPLY, SOCKS_OPEN, SOCKS_FAILED };

struct socks {
    enum socks_step step;
    /* why the handshake failed; while it is still going on, the reason to report if the proxy does not answer any more */
    enum reach failure;
    struct proxy_login login;
    char host[ENDPOINT_HOST_MAX];
    uint16_t port;
    /* bytes that the caller must send to the proxy, after which it sets out_bytes to 0. May hold the password */
    uint8_t out[3 + 2 * 255];
    size_t out_bytes;
    uint8_t head[5]; /* the first bytes received of the proxy's current answer */
    size_t heard_bytes;
};

/* Begins a connection to "tcp://HOST:PORT". ERR_SYNTAX, ERR_RANGE: that is no endpoint. */
enum err socks_begin(struct socks *socks, const char *target, const struct proxy_login *login);
/* Processes one byte from the proxy. Call it only while the handshake awaits an answer. */
void socks_hear(struct socks *socks, uint8_t byte);

#endif
