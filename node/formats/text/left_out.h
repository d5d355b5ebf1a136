/* left_out: the account of what a reading left out: a count for each reason. Pure. */
#ifndef NODE_LEFT_OUT_H
#define NODE_LEFT_OUT_H

#include "crypto/bytes.h"

#define LEFT_OUT_REASONS_MAX  256 /* further ones are counted together */
#define LEFT_OUT_REASON_BYTES 256

/* Zeros: nothing was left out. */
struct left_out {
    struct {
        char reason[LEFT_OUT_REASON_BYTES];
        uint64_t count;
    } list[LEFT_OUT_REASONS_MAX];
    size_t count;
};

void left_out_add(struct left_out *left, const char *reason, uint64_t count); /* a count of 0 adds nothing */
void left_out_text(struct buf *out, const struct left_out *left);             /* lines "left out 3: hidden rows" */

#endif
