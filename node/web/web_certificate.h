/* web_certificate: the certificates that a node presents to its web clients if the operator supplies none: an authority valid for
   ten years, which clients are given and trust, and below it the server's certificate, which is renewed in time. Apple's programs
   refuse a server certificate that is valid for more than 825 days. They are PEM: the server's first, then the authority's. So are
   their keys, in one file.

   The authority may certify only the names that it was made for (RFC 5280 4.2.1.10), and the server's certificate has all of them.
   An authority of release 0.3.0 or earlier has no such limit, and one key for both. Pure. */
#ifndef NODE_WEB_CERTIFICATE_H
#define NODE_WEB_CERTIFICATE_H

#include "crypto/bytes.h"
#include "crypto/err.h"

#define WEB_NAMES_MAX 128

/* The names and addresses by which clients call the node. */
struct web_names {
    const char *list[WEB_NAMES_MAX];
    size_t count;
};

/* Creates an authority for these names, and the keys of server and authority. ERR_MEMORY, ERR_INTERNAL. */
enum err web_certificate_authority(struct buf *authority, struct buf *keys, const struct web_names *names, uint64_t now_s);
/* The server's key alone: the first of a file of keys. */
struct bytes web_certificate_server_key(struct bytes keys);

enum web_certificate {
    WEB_CERTIFICATE_GOOD,
    /* the server's certificate must be issued anew: half of its lifetime has passed, there is none yet, or it lacks a name that an
       unlimited authority could give it */
    WEB_CERTIFICATE_DUE,
    WEB_CERTIFICATE_FOREIGN, /* this node did not create the certificate, and so does not renew it */
};
/* Checks a certificate file. If a renewal is due, `authority` gets the file's last certificate. */
enum web_certificate web_certificate_check(struct bytes certificates, const struct web_names *names, uint64_t now_s,
                                           struct buf *authority);

/* Why a node's own authority should be replaced. */
struct web_authority_faults {
    bool unlimited;      /* it may certify any site */
    const char *lacking; /* the first of `names` that it may not certify; null: none */
};
struct web_authority_faults web_certificate_faults(struct bytes certificates, const struct web_names *names);

/* Issues a new TLS certificate for the web server, and appends it to `out`, followed by the certificate of the issuing authority.
   `names` counts only for an unlimited authority. ERR_FORMAT: `keys` lacks the authority's key. ERR_MEMORY, ERR_INTERNAL. */
enum err web_certificate_renew(struct buf *out, struct bytes authority, struct bytes keys, const struct web_names *names,
                               uint64_t now_s);

#endif
