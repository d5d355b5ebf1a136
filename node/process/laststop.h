/* laststop: records why a directory's node is not running, in a small text file. It is written when a start or a run fails, and
   removed after the next successful start. */
#ifndef NODE_LASTSTOP_H
#define NODE_LASTSTOP_H

#include "crypto/bytes.h"

#define LASTSTOP_WHY_MAX 1200

struct laststop {
    uint64_t at_ms;
    char why[LASTSTOP_WHY_MAX];
};

/* Records why the node is not running. Errors are ignored: if the file cannot be written, the reason is still in the log. */
void laststop_write(const char *dir, uint64_t at_ms, const char *why);
void laststop_forget(const char *dir);
bool laststop_read(const char *dir, struct laststop *out); /* reads why the node last stopped; false if no reason is recorded */

#endif
