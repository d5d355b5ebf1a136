/* export_url: the HTTP request that a URL stands for, as sensors on the line see it: Suricata's http.host and http.uri, Zeek's
   Intel::URL. Pure. */
#ifndef NODE_EXPORT_URL_H
#define NODE_EXPORT_URL_H

#include "node/export/export.h"

#define EXPORT_URL_PATH_BYTES (3 * ITEM_VALUE_BYTES_MAX + 1) /* each byte escaped, and a slash */

struct export_url {
    bool secure;                     /* https */
    unsigned port;                   /* 0: the usual one of the scheme */
    char host[ITEM_VALUE_BYTES_MAX]; /* as in the URL; an IPv6 address in brackets, as RFC 5952 writes it */
    size_t host_size;
    /* Path and query, the path without "." and ".."; never empty. User names and fragments are never sent. */
    uint8_t sent[EXPORT_URL_PATH_BYTES];    /* as a client writes them into its request */
    uint8_t decoded[EXPORT_URL_PATH_BYTES]; /* the same with its escapes undone */
    size_t sent_size, decoded_size;
    bool
        /* each server and sensor undoes them in the same way: no escaped slash, no double slash, only ASCII in the path, ... */
        steady;
};

/* `url` in normal form (gossip/records/item.h). EXPORT_SCHEME, EXPORT_NAME (no host): there is no such request. */
enum export_reason export_url_read(struct export_url *out, struct bytes url);

#endif
