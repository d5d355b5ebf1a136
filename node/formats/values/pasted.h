/* pasted: the values to look up in a text that somebody typed or pasted: a column, an enumeration, a range, or sentences. Pure. */
#ifndef NODE_PASTED_H
#define NODE_PASTED_H

#include "crypto/bytes.h"

struct pasted {
    struct buf values; /* each with a zero byte behind it, in the order of the text, and each once */
    size_t count;      /* 0: the text is one value, or has none, and is looked up as it is */
    bool words;        /* the text also has words that are no values */
};

/* Fills `out`, which is zeros or was filled before. Release it with buf_free(&out->values). */
enum err pasted_read(struct pasted *out, struct bytes text) MUST_USE;

#endif
