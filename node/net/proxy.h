/* proxy: which endpoints are dialled through the SOCKS5 proxy (tunnel.h), and which may be. Pure. */
#ifndef NODE_PROXY_H
#define NODE_PROXY_H

#include "crypto/bytes.h"

/* Is this "tcp://HOST:PORT" dialled without the proxy? `except`: hosts with spaces or commas between them; one that begins with a
   dot stands for all names that end so. */
bool proxy_bypassed(const char *except, const char *endpoint);

/* Classifies an endpoint that the proxy is to reach (address_kind.h). A name counts as public, since only the proxy learns its
   address. Spellings that resolvers take for an address, such as 127.1 or 0x7f000001, are ADDRESS_NOWHERE. */
unsigned proxy_target_kind(struct bytes endpoint);

#endif
