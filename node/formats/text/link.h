/* link: the target of a link in a page or document, as a browser would follow it. Pure. */
#ifndef NODE_LINK_H
#define NODE_LINK_H

#include "crypto/bytes.h"

/* Begins a line of a document's text that gives the target of a link, which the reader does not see. */
#define LINK_BEHIND_TEXT "[0]: "
#define LINK_UNRESOLVED  "links that are relative to an address which the file does not name" /* a reason to leave them out */

enum link_said {
    LINK_WRITTEN,
    LINK_NONE,    /* it leads to no server: "#top", "cid:...", "tel:..." */
    LINK_RELATIVE /* and there is no base */
};

/* Appends the whole address. `base` may be empty (RFC 3986, 5.2; WHATWG URL for backslashes and line ends). */
enum link_said link_resolve(struct buf *out, struct bytes base, struct bytes target);

#endif
