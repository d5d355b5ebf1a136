/* status_links: the problems that status finds between this node and its readers: missing links with their cause, and objects
   that are waiting or could not be sent. Pure. */
#ifndef NODE_STATUS_LINKS_H
#define NODE_STATUS_LINKS_H

#include "crypto/bytes.h"

typedef void status_say(void *context, const char *text);

void status_links(struct bytes document, status_say *wrong, void *context);

#endif
