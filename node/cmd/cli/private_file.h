/* private_file: a file with persons' data that a command writes for its user alone (mode 0600). It takes its name when all of it is
   on disk. */
#ifndef NODE_PRIVATE_FILE_H
#define NODE_PRIVATE_FILE_H

#include "node/base/dir.h"
#include "node/cmd/cli/command.h"

#include <stdio.h>

struct private_file {
    const struct invocation *invocation;
    const char *path;
    FILE *file; /* "-": standard output */
    char temporary[DIR_PATH_MAX];
    bool failed; /* something could not be written */
};

/* Says what keeps it from that, and returns the exit code. */
enum outcome private_file_open(struct private_file *out, const struct invocation *invocation, const char *path) MUST_USE;
void private_file_write(struct private_file *file, struct buf *text); /* and clears the text */
/* Names the file if all went well so far, or drops it; returns the outcome, or what went wrong now. Also for one that was never
   opened. */
enum outcome private_file_finish(struct private_file *file, enum outcome outcome) MUST_USE;

#endif
