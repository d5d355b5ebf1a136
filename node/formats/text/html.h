/* html: the text of a web page or of a mail in HTML, and where its links lead. libxml2 parses it, and so html_text belongs in a
   confined child (node/process/confined.h). */
#ifndef NODE_HTML_H
#define NODE_HTML_H

#include "node/formats/text/left_out.h"

#define HTML_PACKAGE "libxml2"

/* Does the text begin like a page? */
bool html_likely(struct bytes text);

struct html_reading {
    /* A mail's links are findings, and a link that shows an address loses that text, which may be a disguise. A page's links are
       written as a document's are (LINK_BEHIND_TEXT), and its pictures and scripts are passed over. */
    bool mail;
    bool struck;           /* text that is struck through is written too */
    struct bytes base;     /* for relative links, unless the page names its own; may be empty */
    struct left_out *left; /* may be null */
    struct buf *title;     /* gets the page's title; may be null */
};

/* Appends the text without tags, scripts and styles, with a line end for each block. The addresses to which its links and forms
   lead follow it, one a line. A page that is not UTF-8 is read in the encoding that it declares. ERR_UTF8: it declares none, or has
   other bytes; what libxml2 makes of them is appended all the same. ERR_NOT_FOUND: libxml2 is not installed. */
enum err html_text(struct buf *out, struct bytes page, struct html_reading how);

/* Appends the text with each tag dropped or made a line end. It needs no parser, and is enough to find a marking. */
void html_untagged(struct buf *out, struct bytes text);

#endif
