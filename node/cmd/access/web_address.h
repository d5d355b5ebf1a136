/* web_address: where tools and browsers reach the web process. */
#ifndef NODE_WEB_ADDRESS_H
#define NODE_WEB_ADDRESS_H

#include "node/config/config.h"

/* Appends the address without a final slash; "https://HOST:PORT" if the web process is not enabled. */
void web_address_put(struct buf *out, const char *dir, const struct config *config);

#endif
