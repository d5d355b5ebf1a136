/* status_page: formats the engine's status (FRAME_ASK_STATUS) as one screen for an operator: first the open matters and the
   problems, each with its remedy; then partners, backup and tools; then the last notices. */
#ifndef NODE_STATUS_PAGE_H
#define NODE_STATUS_PAGE_H

#include "node/cmd/operate/status_links.h"

#define STATUS_PAGE_WARN_DAYS 14          /* before a certificate or a prekey ends */
#define STATUS_PAGE_RESTART_S (24 * 3600) /* that a process ended by itself is news for so long */

/* Appends the page; `details` adds the node's internal figures. Returns the number of problems. */
size_t status_page(struct buf *out, struct bytes document, bool details);
/* Tells each of its problems. They are no matters. */
void status_problems(struct bytes document, status_say *say, void *context);

#endif
