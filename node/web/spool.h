/* spool: bytes that are written once and read once, in the same order, and are kept compressed in between. The web process has no
   files, and a list may have millions of values. */
#ifndef NODE_WEB_SPOOL_H
#define NODE_WEB_SPOOL_H

#include "crypto/bytes.h"

#define SPOOL_BLOCK_BYTES (16 * 1024) /* a block ends with the piece that reaches this size */

/* Zero-initialise; release with spool_free. */
struct spool {
    struct spool_block *first, *last;
    struct buf tail;  /* what follows the blocks */
    struct buf block; /* what spool_next gave last */
    uint64_t size;    /* of all that was put */
    bool failed;      /* for want of memory: something is missing */
};

void spool_put(struct spool *spool, struct bytes piece);
/* Compresses the tail too, for a spool that is complete and has to wait. */
void spool_rest(struct spool *spool);
/* Takes the next whole pieces out; they are valid until the next call. Empty: nothing is left, or the spool has failed. */
struct bytes spool_next(struct spool *spool);
static inline enum err spool_result(const struct spool *spool) { return spool->failed ? ERR_MEMORY : OK; }
void spool_free(struct spool *spool);

#endif
