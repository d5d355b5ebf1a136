/* rtf: all text of a document in Rich Text Format 1.9, hidden or not, with its headers, notes, comments and links. Pure. */
#ifndef NODE_RTF_H
#define NODE_RTF_H

#include "crypto/bytes.h"

/* What the document has besides text. */
struct rtf_rest {
    bool pictures, objects;
    bool worded; /* its body has a letter or a digit */
};

/* Appends the text as UTF-8. ERR_CORRUPT: groups are left open, or nested too deeply; the text up to there is appended. */
enum err rtf_text(struct buf *out, struct bytes file, struct rtf_rest *rest);

#endif
