/* excerpt: the start of an untrusted text, for an error message: whole characters on one line, with "..." where it is cut. Pure. */
#ifndef NODE_EXCERPT_H
#define NODE_EXCERPT_H

#include "crypto/bytes.h"

/* the buffer size that excerpt() needs for at most `most` bytes of text, with "..." and the terminating zero */
#define EXCERPT_BYTES(most) ((most) + 4)

/* Copies at most `most` bytes of the text to `out` for a message, and returns `out`. Invalid UTF-8 and control characters become
   question marks. */
const char *excerpt(char *out, size_t most, struct bytes text);

#endif
