/* rule_names: the names, ids or texts that the rules of one file have taken. Only their hashes are kept. Pure. */
#ifndef NODE_RULE_NAMES_H
#define NODE_RULE_NAMES_H

#include "crypto/bytes.h"
#include "node/base/hashtable.h"

/* Zero-initialise. */
struct rule_names {
    struct hashtable hashes;
    bool failed;
};

/* False: it is taken already, or memory ran out. */
bool rule_names_take(struct rule_names *names, struct bytes name);
void rule_names_free(struct rule_names *names);

#endif
