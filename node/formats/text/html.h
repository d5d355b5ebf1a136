/* html: the text of a web page or of a mail in HTML. Pure. */
#ifndef NODE_HTML_H
#define NODE_HTML_H

#include "crypto/bytes.h"

/* Does the text begin like a page? */
bool html_likely(struct bytes text);

/* The page's title, as it is written; empty if it has none. */
struct bytes html_title(struct bytes page);

/* Appends the text without tags, scripts and styles, with a line end for each block. With `links`, the addresses that links, forms
   and pictures lead to follow it, one a line; and a link that shows an address loses that text, which may be a disguise. */
void html_text(struct buf *out, struct bytes page, bool links);

#endif
