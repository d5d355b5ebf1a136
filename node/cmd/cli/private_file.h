/* private_file: an output file with personal data, readable only by its user (mode 0600). It gets its final name only when it is
   completely on disk. */
#ifndef NODE_PRIVATE_FILE_H
#define NODE_PRIVATE_FILE_H

#include "node/base/dir.h"
#include "node/cmd/cli/command.h"

#include <stdio.h>

struct private_file {
    const struct invocation *invocation;
    const char *path;
    FILE *file; /* the open file; standard output if the path is "-" */
    char temporary[DIR_PATH_MAX];
    bool failed; /* something could not be written */
};

/* Opens an output file that only the user can read; the path "-" means standard output. On failure, prints the reason and returns
   the exit code. */
enum outcome private_file_open(struct private_file *out, const struct invocation *invocation, const char *path) MUST_USE;
void private_file_write(struct private_file *file, struct buf *text); /* writes `text` to the file, then clears `text` */
/* Gives the file its name if `outcome` is success, and deletes it otherwise. Returns `outcome`, or the new failure. May be called
   for a file that was never opened. */
enum outcome private_file_finish(struct private_file *file, enum outcome outcome) MUST_USE;

#endif
