/* jsonlayout: objects that one program wrote differ mostly in the contents of their strings. The layout of a JSON text is all the rest of it. A text that has
   the layout of one that was parsed has the same parts in the same order, and needs no parser. */
#ifndef NODE_JSONLAYOUT_H
#define NODE_JSONLAYOUT_H

#include "crypto/bytes.h"

enum jsonlayout_kind { JSONLAYOUT_OPEN, JSONLAYOUT_CLOSE, JSONLAYOUT_KEY, JSONLAYOUT_STRING, JSONLAYOUT_SCALAR };

struct jsonlayout_part {
    enum jsonlayout_kind kind;
    unsigned what;     /* the caller's */
    uint32_t at, size; /* in its text */
};

struct jsonlayouts;                        /* of the texts that were parsed last */
struct jsonlayouts *jsonlayouts_new(void); /* null without memory */
void jsonlayouts_free(struct jsonlayouts *all);

/* The parts of `text` if it has one of these layouts, with *number that jsonlayout_keep was given for it; else null. They live until the next call. */
const struct jsonlayout_part *jsonlayout_find(struct jsonlayouts *all, struct bytes text, size_t *count, uint64_t *number);

/* A parser reads `text`, and adds its parts in their order; keys and strings without their quotes. Keep: the text was valid. */
void jsonlayout_begin(struct jsonlayouts *all, struct bytes text);
void jsonlayout_add(struct jsonlayouts *all, enum jsonlayout_kind kind, unsigned what, struct bytes part);
void jsonlayout_keep(struct jsonlayouts *all, uint64_t number);

#endif
