/* url_form: equivalent spellings of a URL become one (RFC 3986 6.2.2 and 6.2.3). Pure. */
#ifndef NODE_URL_FORM_H
#define NODE_URL_FORM_H

#include "node/formats/text/arena.h"

/* Normalises a URL. `url` must have its scheme and host in lower case (gossip/records/item.h). The default port is dropped, an
   empty path becomes "/", "." and ".." are resolved, needless escapes are decoded, letters beyond ASCII are escaped as clients send
   them, and an IPv6 host is written as RFC 5952 says. A URL of another scheme than http, https, ftp, ws and wss stays as it is.
   Returns `url` itself where nothing changes, else a copy in `arena`; empty without memory. */
struct bytes url_form(struct bytes url, struct arena *arena);

#endif
