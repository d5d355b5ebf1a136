/* sigma_collection: a file of Sigma 1, in which a document with "action: global" holds what the rules behind it share, and one with
   "action: repeat" changes the rule before it. Each rule is made whole, as pySigma does it, so that it can travel alone. Pure. */
#ifndef NODE_SIGMA_COLLECTION_H
#define NODE_SIGMA_COLLECTION_H

#include "crypto/bytes.h"

/* Zero-initialise it for each file. */
struct sigma_collection {
    struct buf global, last;
    unsigned number; /* of the last rule among those that share its id, from 1 */
};
void sigma_collection_free(struct sigma_collection *collection);

/* Takes the file's next document. *rule is the whole rule, valid until the next call; empty: the document is none. ERR_MEMORY. */
enum err sigma_collection_take(struct sigma_collection *collection, struct bytes document, struct bytes *rule);

#endif
