/* address_kind: classifies addresses, so that a certificate cannot make a node dial services on its own machine or other hosts in
   its own network. PROTOCOL.md 7.1 */
#ifndef NODE_ADDRESS_KIND_H
#define NODE_ADDRESS_KIND_H

#include "crypto/bytes.h"

/* Bits, so that several may be allowed. */
enum address_kind {
    ADDRESS_PUBLIC = 1,
    ADDRESS_PRIVATE = 2,  /* of a network that is not the Internet: 10/8, 172.16/12, 192.168/16, 100.64/10, fc00::/7 and the like */
    ADDRESS_LOOPBACK = 4, /* this machine itself */
    ADDRESS_LINK_LOCAL = 8, /* 169.254/16, fe80::/10: the wire that it hangs on */
    ADDRESS_NOWHERE = 16    /* nobody can be dialled there: all zeros, groups, reserved ones */
};

/* Of "tcp://HOST:PORT". An IPv4 address inside an IPv6 one counts as itself. A name says nothing (0) but for "localhost". */
unsigned address_kind(struct bytes endpoint);
/* Of this machine's own address for reaching a literal endpoint, as the system would choose it; nothing is sent. 0: there is no
   route. */
unsigned address_kind_from(struct bytes endpoint);
/* "private", "loopback" ... */
const char *address_kind_name(unsigned kind);

#endif
