/* hostsfile: tells a hosts file, whose lines lead names to an address that is no indicator, from a list of names with their
   addresses. Pure. */
#ifndef NODE_HOSTSFILE_H
#define NODE_HOSTSFILE_H

#include "crypto/bytes.h"

/* Is this an address where nobody is, such as 0.0.0.0? */
bool hostsfile_nowhere(struct bytes word);
/* "localhost", "ip6-allnodes": every hosts file begins with them. */
bool hostsfile_own_name(struct bytes word);
bool hostsfile_address(struct bytes word);

/* True if most lines are an address and names, and either one of them leads nowhere, or they share their addresses. */
bool hostsfile_likely(struct bytes head);

#endif
