/* hosted: names that a provider hands out to anybody, such as those below duckdns.org: two of them at one address have little to do
   with each other. */
#ifndef NODE_HOSTED_H
#define NODE_HOSTED_H

#include "crypto/bytes.h"

#include <libpsl.h>

/* Does the name (IDNA, small letters) stand below a suffix that the public suffix list has in its private part? Null list: no. */
bool hosted(const psl_ctx_t *suffixes, struct bytes name);

#endif
