/* hosted: names that a provider gives to anybody, such as those below duckdns.org. Two such names at one address are hardly
   related. */
#ifndef NODE_HOSTED_H
#define NODE_HOSTED_H

#include "crypto/bytes.h"

#include <libpsl.h>

/* True if the name (IDNA, lower case) is below a suffix in the private section of the public suffix list. False if the list is
   null. */
bool hosted(const psl_ctx_t *suffixes, struct bytes name);

#endif
