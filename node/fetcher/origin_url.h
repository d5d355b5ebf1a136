/* origin_url: the scheme, host and port of an HTTP address. It reads only the plain form, which no other parser can read in another
   way: no user, no escapes in the host, no backslash. Pure. */
#ifndef NODE_ORIGIN_URL_H
#define NODE_ORIGIN_URL_H

#include <stdbool.h>
#include <stddef.h>

#define ORIGIN_URL_BYTES 280

struct origin_url {
    char text[ORIGIN_URL_BYTES]; /* "https://host:8443", in lower case, without the scheme's usual port */
    bool secure, loopback;
    size_t path_at, query_at; /* offsets in the address; without a query, that of its end */
};

/* Returns what is wrong with the address; null: nothing. */
const char *origin_url_read(struct origin_url *out, const char *url);

#endif
