/* stixcheck: checks an object against the requirements of STIX 2.1 for its type. Covers the rules that a node does not need in
   order to understand the object, and for which it therefore refuses nothing: required properties, names, empty lists, nulls,
   ranges. The rules that a node needs are in stixrules.h. Pure. */
#ifndef NODE_STIXCHECK_H
#define NODE_STIXCHECK_H

#include "gossip/records/item.h"

#define STIXCHECK_REASON_BYTES 200

struct stixcheck;
struct stixcheck *stixcheck_new(void); /* null without memory */
void stixcheck_free(struct stixcheck *check);

/* False: a reason that names the property. `shape`: of the text, by jsonwalk_shape; of those that were found valid, it is
   remembered. 0: not known. Objects of STIX 2.0 and of types that the standard does not know are looked at for their form only. */
bool stixcheck_valid(struct stixcheck *check, const struct item *item, uint64_t shape, char reason[static STIXCHECK_REASON_BYTES]);

#endif
