/* suffixes: the public suffix list that the Makefile names (publicsuffix.org, package publicsuffix): as entries for the
   never-block list, and as a libpsl context for blocking exports. */
#ifndef NODE_NEVERBLOCK_SUFFIXES_H
#define NODE_NEVERBLOCK_SUFFIXES_H

#include "node/neverblock/lists.h"

#include <libpsl.h>

#define SUFFIXES_BYTES_MAX (16 * 1024 * 1024)

/* Returns the path of the public suffix list, or null if none is installed. It accesses files, so call it before entering a
   sandbox. */
const char *suffixes_path(void);

/* The newest of the installed list and the one compiled into libpsl; the latter alone until suffixes_open was called. Null: there
   is none. */
const psl_ctx_t *suffixes(void);
/* Reads the installed list once. Call it before entering a sandbox and before starting threads. */
void suffixes_open(void);

/* Writes every suffix, and every parent domain of a suffix, such as amazonaws.com for s3.amazonaws.com: blocking that would block
   everything below the suffix. `date`: the file's date, used if the list has none. ERR_FORMAT: not a public suffix list. Pure. */
enum err suffixes_write(struct lists_writer *writer, struct bytes text, const char *date);

#endif
