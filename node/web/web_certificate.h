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

/* Creates a key and the authority's certificate. ERR_MEMORY, ERR_INTERNAL. */
enum err web_certificate_authority(struct buf *authority, struct buf *key, uint64_t now_s) MUST_USE;

enum web_certificate {
    WEB_CERTIFICATE_GOOD,
    WEB_CERTIFICATE_DUE,     /* half of its lifetime has passed, a name is missing, or there is no server certificate yet */
    WEB_CERTIFICATE_FOREIGN, /* not created by this node, so it is not renewed */
};
/* Checks a certificate file. If a renewal is due, `authority` gets the file's last certificate. */
enum web_certificate web_certificate_check(struct bytes certificates, const struct web_names *names, uint64_t now_s,
                                           struct buf *authority);

/* Appends a new server certificate, followed by its authority. ERR_FORMAT: the key is not the authority's. ERR_MEMORY,
   ERR_INTERNAL. */
enum err web_certificate_renew(struct buf *out, struct bytes authority, struct bytes key, const struct web_names *names,
                               uint64_t now_s) MUST_USE;

#endif
