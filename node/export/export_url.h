/* export_url: the HTTP request for a URL, as network sensors see it: Suricata's http.host and http.uri, Zeek's
   Intel::URL. Pure. */
#ifndef NODE_EXPORT_URL_H
#define NODE_EXPORT_URL_H

#include "node/export/export.h"

#define EXPORT_URL_PATH_BYTES (3 * ITEM_VALUE_BYTES_MAX + 1) /* room for every byte escaped, plus a slash */

struct export_url {
    bool secure;                     /* the scheme is https */
    unsigned port;                   /* the URL's port; 0: the scheme's default port */
    char host[ITEM_VALUE_BYTES_MAX]; /* the host as written in the URL; an IPv6 address is in brackets, in the form of RFC 5952 */
    size_t host_size;
    /* The URL's path and query in two forms, with "." and ".." resolved; never empty. User name and fragment are left out, as in an
       HTTP request. */
    uint8_t sent[EXPORT_URL_PATH_BYTES];    /* path and query as a client writes them in its request */
    uint8_t decoded[EXPORT_URL_PATH_BYTES]; /* `sent` with its escapes decoded */
    size_t sent_size, decoded_size;
    bool
        /* True if all servers and sensors decode the path alike: no escaped slash, no double slash, only ASCII, and so on. */
        steady;
};

/* Splits `url`, which must be in normal form (gossip/records/item.h). Returns EXPORT_SCHEME if it is not an HTTP URL, and
   EXPORT_NAME if it has no host. */
enum export_reason export_url_read(struct export_url *out, struct bytes url);

#endif
