/* address_kind: classifies addresses, so that a certificate cannot make a node dial services on its own machine or other hosts in
   its own network. PROTOCOL.md 7.1 */
#ifndef NODE_ADDRESS_KIND_H
#define NODE_ADDRESS_KIND_H

#include "crypto/bytes.h"

#include <sys/socket.h>

/* The kinds of network address. They are bit flags, so that a set of kinds can be allowed for dialling. */
enum address_kind {
    ADDRESS_PUBLIC = 1,
    ADDRESS_PRIVATE = 2,    /* private networks: 10/8, 172.16/12, 192.168/16, 100.64/10, fc00::/7 and the like */
    ADDRESS_LOOPBACK = 4,   /* this machine itself */
    ADDRESS_LINK_LOCAL = 8, /* link-local: 169.254/16, fe80::/10 */
    ADDRESS_NOWHERE = 16    /* cannot be dialled: unspecified, multicast and reserved addresses */
};

/* Classifies "tcp://HOST:PORT". An IPv4 address embedded in an IPv6 one counts as IPv4. A name gives 0, except "localhost". */
unsigned address_kind(struct bytes endpoint);
/* Classifies the source address that the system would use to reach a literal endpoint. Nothing is sent. 0: there is no route. */
unsigned address_kind_from(struct bytes endpoint);
/* Converts a literal endpoint to a socket address; false for a host name. */
bool address_of_endpoint(struct bytes endpoint, struct sockaddr_storage *out, socklen_t *size);
/* Returns a kind's name, such as "private" or "loopback". */

#endif
