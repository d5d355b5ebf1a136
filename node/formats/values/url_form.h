/* url_form: equivalent spellings of a URL become one. Pure.

   The normal form (RFC 3986 6.2.2 and 6.2.3, PROTOCOL.md 5.3) is stored and sent. Hit/no-hit keys, labels and erasures rest on it,
   so it never changes. The comparable form goes further, to what a browser would request (WHATWG URL Standard):
   http://3325256711:080/a\..\b is http://198.51.100.7/b. Each node derives it for itself, for the never-block guard, the index,
   logs and exports. */
#ifndef NODE_URL_FORM_H
#define NODE_URL_FORM_H

#include "gossip/records/item.h"
#include "node/formats/text/arena.h"
#include "node/formats/values/address.h"

/* Normalises a URL. `url` must have its scheme and host in lower case (gossip/records/item.h). The default port is dropped, an
   empty path becomes "/", "." and ".." are resolved, needless escapes are decoded, letters beyond ASCII are escaped as clients send
   them, and an IPv6 host is written as RFC 5952 says. A URL of another scheme than http, https, ftp, ws and wss stays as it is.
   Returns `url` itself where nothing changes, else a copy in `arena`; empty without memory. */
struct bytes url_form(struct bytes url, struct arena *arena);

#define URL_COMPARABLE_BYTES (3 * ITEM_VALUE_BYTES_MAX + ADDRESS_TEXT_BYTES) /* every byte may be escaped */

/* The views point into the struct itself, so it cannot be copied. */
struct url_comparable {
    struct bytes text; /* what is requested: all of it but user and fragment */
    struct bytes scheme;
    struct bytes host;      /* never empty; an IPv6 address is in brackets */
    struct observable site; /* the host as a domain or an address */
    unsigned port;          /* 0: none, or the scheme's default */
    struct bytes request;   /* path and query; begins with a slash unless `server` is set */
    /* No browser requests this scheme (tcp, ldap, smb ...), and no proxy logs its path: the URL stands for its host and port. */
    bool server;
    bool front;    /* of a browser's URL: the request has only slashes and an empty query, so it asks for the front page */
    bool fragment; /* the URL had one that is not empty */
    uint8_t address[ADDRESS_IPV6_BYTES];
    uint8_t room[URL_COMPARABLE_BYTES];
};

/* Takes a URL in any spelling. Beyond the normal form, a numeric host becomes the dotted address, a host loses its final dot and a
   port its leading zeros, a backslash before the query is a slash, and blanks are escaped. False: it has
   no valid host or port, or is longer than a value may be. */
bool url_comparable(struct url_comparable *out, struct bytes url) MUST_USE;

/* Undoes the escapes on which clients differ, those of quotes, braces and the like. `request` is not valid afterwards. */
void url_fold(struct url_comparable *url);

/* Reads a host as browsers read an IPv4 address: one to four numbers, each decimal, octal (0...) or hexadecimal (0x...). */
bool url_numeric_host(uint8_t out[static ADDRESS_IPV4_BYTES], struct bytes host) MUST_USE;

#endif
