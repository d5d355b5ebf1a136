/* recalled_reason: why an object was recalled, for those who know only its mark. It reads the facts of recalled.c. */
#ifndef NODE_RECALLED_REASON_H
#define NODE_RECALLED_REASON_H

#include "crypto/bytes.h"

struct engine;

/* Sets `out` to the reason of the object's first recall at or after `since_ms`; empty if none is known or can be read. That of an
   erasure says only that it was one. */
void recalled_reason(const struct engine *engine, uint64_t mark, uint64_t since_ms, struct buf *out);

#endif
