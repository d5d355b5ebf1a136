/* document_look: document_text (document.h) with the caller's own words for keys, and its own way to write headings and cells. */
#ifndef NODE_DOCUMENT_LOOK_H
#define NODE_DOCUMENT_LOOK_H

#include "crypto/bytes.h"

/* Callbacks that customise how a document is printed. `heading` and `cell` get text that is safe for a terminal, and must not
   change its displayed width. */
struct document_look {
    void (*name)(struct buf *out, struct bytes key);
    void (*heading)(struct buf *out, const char *text);
    void (*cell)(struct buf *out, const char *text);
};

/* Prints a document as text, using the callbacks in `look`; with a null `look` it equals document_text. ERR_FORMAT: the document is
   malformed. */
enum err document_text_as(struct buf *out, struct bytes document, const struct document_look *look);

#endif
