/* guest_link: the connection of `comity join` to the node that invites (gossip/statements/invitation.h). It reconnects after a
   break. */
#ifndef NODE_GUEST_LINK_H
#define NODE_GUEST_LINK_H

#include "gossip/statements/invitation.h"
#include "node/base/endpoint.h"
#include "node/config/config.h"
#include "node/curve/curve_socket.h"
#include "node/net/address_walk.h"
#include "node/net/tunnel.h"

struct guest_link {
    struct curve_socket socket, monitor;
    const struct invitation_code *code;
    const struct invitation_keys *keys;
    const struct config *config;     /* the node's configuration, which says whether to connect through a proxy */
    char target[ENDPOINT_BYTES_MAX]; /* the inviting node's address, as the invitation code gives it */
    char worked[ADDRESS_BYTES];      /* the address of the last connection; "": there was none */
    bool proxied;
    struct proxy_login login;
    struct tunnel *tunnel;
    enum reach proxy_failure; /* why the last attempt to connect through the proxy failed */
    struct buf heard;         /* the last message received: its views point into this buffer */
    char problem[512];
};

void guest_link_start(struct guest_link *line, const struct invitation_code *code, const struct invitation_keys *keys,
                      const struct config *config);
void guest_link_end(struct guest_link *line);

/* Connects to the inviting node. ERR_NOT_FOUND: the name or address does not answer; ERR_KEY: a node answers, but does not know the
   invitation code. `problem` then says what to do. */
enum err guest_link_open(struct guest_link *line);
/* Sends a message to the inviting node. ERR_CLOSED: the connection broke. */
enum err guest_link_send(struct guest_link *line, struct invitation_message *message);
/* Receives the next message. Fails with ERR_TIMEOUT, ERR_CLOSED, or an error of invitation_read. */
enum err guest_link_receive(struct guest_link *line, struct invitation_message *out, unsigned timeout_ms);

#endif
