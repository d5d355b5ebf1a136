/* origin_url: the scheme, host and port of an HTTP address. It reads only the plain form, which no other parser can read in another
   way: no user, no escapes in the host, no backslash. Pure. */
#ifndef NODE_ORIGIN_URL_H
#define NODE_ORIGIN_URL_H

#include <stddef.h>

#define ORIGIN_URL_BYTES 280

struct origin_url {
    char text[ORIGIN_URL_BYTES]; /* "https://host:8443", in lower case, without the scheme's usual port */
    bool secure, loopback;
    size_t path_at, query_at; /* offsets in the address; without a query, that of its end */
};

/* Returns what is wrong with the address; null: nothing. */
const char *origin_url_read(struct origin_url *out, const char *url);

/* "host:8443", or "host" with the scheme's usual port. */
const char *origin_url_host(const struct origin_url *origin);
/* Is the host one of these, each of which a comma follows? */
bool origin_url_among(const struct origin_url *origin, const char *hosts);
/* Appends the host of "HOST", "HOST:PORT" or an address to such a list, which has `room` bytes. Returns what is wrong. */
const char *origin_url_hosts_add(char *hosts, size_t room, const char *host);

#endif
