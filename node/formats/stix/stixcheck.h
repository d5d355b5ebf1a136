/* stixcheck: checks an object against the requirements of STIX 2.1 for its type. Covers the rules that a node does not need in
   order to understand the object, and for which it therefore refuses nothing: required properties, names, empty lists, nulls,
   ranges. The rules that a node needs are in stixrules.h. Pure. */
#ifndef NODE_STIXCHECK_H
#define NODE_STIXCHECK_H

#include "gossip/records/item.h"

#define STIXCHECK_REASON_BYTES 200

struct stixcheck;
struct stixcheck *stixcheck_new(void); /* creates a checker; null if out of memory */
void stixcheck_free(struct stixcheck *check);

/* True if the object is valid STIX; otherwise `reason` names the faulty property. `shape`: the text's jsonwalk_shape, under which a
   valid result is cached; 0: unknown. STIX 2.0 objects and non-standard types are checked only for their form. */
bool stixcheck_valid(struct stixcheck *check, const struct item *item, uint64_t shape, char reason[static STIXCHECK_REASON_BYTES]);

#endif
