/* laststop: why the node of a directory is not running: a small text file, written when a start or a run ended in a failure, and
   gone after the next good start. */
#ifndef NODE_LASTSTOP_H
#define NODE_LASTSTOP_H

#include "crypto/bytes.h"

#define LASTSTOP_WHY_MAX 1200

struct laststop {
    uint64_t at_ms;
    char why[LASTSTOP_WHY_MAX];
};

/* Best effort: a node that cannot write there has said its reason in the log. */
void laststop_write(const char *dir, uint64_t at_ms, const char *why);
void laststop_forget(const char *dir);
bool laststop_read(const char *dir, struct laststop *out); /* false: there is none */

#endif
