/* constituent_grants: a constituent as a grant (origins.h), since its claims say which victims it learns of, and its contact who
   gets the link. Each is one shared setting (ACCESS_CONSTITUENT): the key is its id, and the text a struct constituent. A theft
   takes back the constituents, claims and contacts that the stolen node added. gossip/AGENCY.md 4 */
#ifndef NODE_CONSTITUENT_GRANTS_H
#define NODE_CONSTITUENT_GRANTS_H

#include "node/engine/sharing/siblings/origins.h"

#define CONSTITUENT_KEY_BYTES 8

/* Is this a removal, or a row under its own id? */
bool constituent_grant_good(struct bytes key, struct bytes text);
/* Does `after` lack a claim of `before`, so that its hosts go to another constituent or to none? */
bool constituent_grant_drops(struct bytes before, struct bytes after);

/* For its row among the kinds of grants, and `comity grant list`. The name is never a contact, for the ledger has it. */
void constituent_grant_name(char out[static ORIGIN_NAME_BYTES], const struct engine *engine, struct bytes key);
void constituent_grant_take_back(struct buf *out, const struct grant_change *change, struct bytes now);
void constituent_grant_describe(struct buf *out, const struct engine *engine, struct bytes key, struct bytes text);

#endif
