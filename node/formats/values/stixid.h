/* stixid: the information in the id of a STIX object: its type, its UUID, and whether that UUID is random. Pure. */
#ifndef NODE_STIXID_H
#define NODE_STIXID_H

#include "crypto/bytes.h"

struct bytes stixid_type(struct bytes id); /* "indicator"; empty: this is no STIX id */
struct bytes stixid_uuid(struct bytes id); /* its last 36 characters; likewise */

/* Was the UUID made of a name (versions 3 and 5 of RFC 4122)? Then whoever knows the name gets the same one. */
bool stixid_named(struct bytes id);

/* Is this the type of a cyber observable (STIX 2.1, part 6)? */
bool stixid_observable(struct bytes type);

#endif
