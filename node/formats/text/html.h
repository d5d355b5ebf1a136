/* html: the text of a web page or of a mail in HTML, and where its links lead. Pure. */
#ifndef NODE_HTML_H
#define NODE_HTML_H

#include "node/formats/text/left_out.h"

/* Does the text begin like a page? */
bool html_likely(struct bytes text);

/* The page's title, as it is written; empty if it has none. */
struct bytes html_title(struct bytes page);

struct html_reading {
    /* A mail's links are findings, and a link that shows an address loses that text, which may be a disguise. A page's links are
       written as a document's are (LINK_BEHIND_TEXT), and its pictures and scripts are passed over. */
    bool mail;
    bool struck;           /* text that is struck through is written too */
    struct bytes base;     /* for relative links, unless the page names its own; may be empty */
    struct left_out *left; /* may be null */
};

/* Appends the text without tags, scripts and styles, with a line end for each block. The addresses to which its links and forms
   lead follow it, one a line. */
void html_text(struct buf *out, struct bytes page, struct html_reading how);

#endif
