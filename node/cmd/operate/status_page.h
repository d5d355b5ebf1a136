/* status_page: formats the engine's status (FRAME_ASK_STATUS) as one screen for an operator: first the open matters and the
   problems, each with its remedy; then partners, backup and tools; then the last notices. Pure. */
#ifndef NODE_STATUS_PAGE_H
#define NODE_STATUS_PAGE_H

#include "crypto/bytes.h"

#define STATUS_PAGE_WARN_DAYS 14          /* before a certificate or a prekey ends */
#define STATUS_PAGE_RESTART_S (24 * 3600) /* that a process ended by itself is news for so long */

/* Appends the page; `details` adds the node's internal figures. Returns the number of problems. */
size_t status_page(struct buf *out, struct bytes document, bool details);

#endif
