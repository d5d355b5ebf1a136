/* https: requests to the provider, through libcurl. The library is loaded only by the process that needs it, because it brings some
   twenty others that every command would have to load. Only https:// is spoken, and no redirection is followed. */
#ifndef NODE_HTTPS_H
#define NODE_HTTPS_H

#include "crypto/bytes.h"

#define HTTPS_WHY_BYTES 256

struct https_request {
    const char *url;
    const char *form;            /* the body of a POST; null: the request is a GET */
    const char *user, *password; /* for HTTP Basic; null: none */
    const char *bearer;          /* an access token (RFC 6750); null: none */
    const char *authorities;     /* a PEM file with the certificate authorities to trust */
    const char *proxy;           /* the proxy for the request; empty: none */
    size_t bytes_max;            /* of the response's body */
};

/* Loads the library. Call it before entering the sandbox. */
bool https_load(char why[static HTTPS_WHY_BYTES]) MUST_USE;
/* Appends the response's body to `out`, whatever the status. False: there is no response with the status 200. */
bool https_ask(const struct https_request *request, struct buf *out, char why[static HTTPS_WHY_BYTES]) MUST_USE;

#endif
