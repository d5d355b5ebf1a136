/* stixid: the information in the id of a STIX object: its type, its UUID, and whether that UUID is random. Pure. */
#ifndef NODE_STIXID_H
#define NODE_STIXID_H

#include "crypto/bytes.h"

/* returns the type part of a STIX id, such as "indicator"; empty if this is not a STIX id */
struct bytes stixid_type(struct bytes id);
/* returns the UUID part of a STIX id, its last 36 characters; empty if this is not a STIX id */
struct bytes stixid_uuid(struct bytes id);

/* True for a name-based UUID (versions 3 and 5 of RFC 4122), which anybody who knows the name can compute. */
bool stixid_named(struct bytes id);

/* Is this the type of a cyber observable (STIX 2.1, part 6)? */
bool stixid_observable(struct bytes type);

#endif
