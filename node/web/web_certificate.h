/* web_certificate: the certificates that a node presents to its web clients if the operator supplies none: an authority valid for
   ten years, which clients are given and trust, and below it the server's certificate, which is renewed in time. Apple's programs
   refuse a server certificate that is valid for more than 825 days. Both certificates have the same key. They are PEM: the server's
   first, then the authority's. Pure. */
#ifndef NODE_WEB_CERTIFICATE_H
#define NODE_WEB_CERTIFICATE_H

#include "crypto/bytes.h"
#include "crypto/err.h"

/* The names and addresses by which clients call the node. */
struct web_names {
    const char *list[8];
    size_t count;
};

/* Creates the certificate authority that issues the web server's TLS certificates: its private key and its certificate. ERR_MEMORY,
   ERR_INTERNAL. */
enum err web_certificate_authority(struct buf *authority, struct buf *key, uint64_t now_s) MUST_USE;

enum web_certificate {
    WEB_CERTIFICATE_GOOD,
    /* the server's certificate must be issued anew: half of its lifetime has passed, it lacks one of the node's names, or there is
       none yet */
    WEB_CERTIFICATE_DUE,
    WEB_CERTIFICATE_FOREIGN, /* this node did not create the certificate, and so does not renew it */
};
/* Checks a certificate file. If a renewal is due, `authority` gets the file's last certificate. */
enum web_certificate web_certificate_check(struct bytes certificates, const struct web_names *names, uint64_t now_s,
                                           struct buf *authority);

/* Issues a new TLS certificate for the web server, and appends it to `out`, followed by the certificate of the issuing authority.
   ERR_FORMAT: `key` is not the authority's key. ERR_MEMORY, ERR_INTERNAL. */
enum err web_certificate_renew(struct buf *out, struct bytes authority, struct bytes key, const struct web_names *names,
                               uint64_t now_s) MUST_USE;

#endif
