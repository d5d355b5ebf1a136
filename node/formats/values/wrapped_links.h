/* wrapped_links: links that a mail filter has replaced by its own, which lead through the filter's server. Pure. */
#ifndef NODE_WRAPPED_LINKS_H
#define NODE_WRAPPED_LINKS_H

#include "crypto/bytes.h"

/* Appends the text with the original link in place of each that Microsoft, Proofpoint, Barracuda, Cisco, Trend Micro or FireEye
   wrapped, also several times over. Other redirections stay: they may be the attacker's. */
void wrapped_links_undo(struct buf *out, struct bytes text);

#endif
