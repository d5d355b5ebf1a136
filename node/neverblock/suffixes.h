/* suffixes: the newest public suffix list that is installed (publicsuffix.org, package publicsuffix): as entries for the
   never-block list, and as libpsl's context for who writes files that block. */
#ifndef NODE_NEVERBLOCK_SUFFIXES_H
#define NODE_NEVERBLOCK_SUFFIXES_H

#include "node/neverblock/lists.h"

#include <libpsl.h>

#define SUFFIXES_BYTES_MAX (16 * 1024 * 1024)

/* The file's path; null: none is installed. Looks at files: before a sandbox closes. */
const char *suffixes_path(void);

/* The newest of the installed list and the one compiled into libpsl; the latter alone until suffixes_open was called. Null: there
   is none. */
const psl_ctx_t *suffixes(void);
/* Reads the installed list, once: before a sandbox closes, and before threads begin. */
void suffixes_open(void);

/* Pure. Every suffix, and every name above one that is none itself, such as amazonaws.com above s3.amazonaws.com: to block that
   would block all below the suffix. `date` is of the file, for a list that tells none. ERR_FORMAT: this is no such list. */
enum err suffixes_write(struct lists_writer *writer, struct bytes text, const char *date) MUST_USE;

#endif
