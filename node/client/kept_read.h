/* kept_read: gets from the engine what partners may have of a kept object (node/engine/sharing/passing/kept_share.h), as an input
   for publish_send.h. */
#ifndef NODE_KEPT_READ_H
#define NODE_KEPT_READ_H

#include "node/client/link.h"
#include "node/control/requests_wholes.h"

/* Zero-initialise. */
struct kept_read {
    struct buf text;    /* the copies, as lines of STIX */
    struct buf account; /* the last document of "whole outgoing" */
};

/* The results are those of link_ask. */
enum err kept_read(struct kept_read *out, struct link *link, struct ask_outgoing ask, struct link_end *end);
void kept_read_free(struct kept_read *read);

#endif
