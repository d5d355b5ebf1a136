/* offer_grants: an offer to a community's blind questions (node/apps/hits/engine/offers.h) as a grant (origins.h). It is a shared
   setting of the kind ACCESS_OFFER, whose key is the offer's id. gossip/AGENCY.md 4 */
#ifndef NODE_OFFER_GRANTS_H
#define NODE_OFFER_GRANTS_H

#include "gossip/records/label.h"
#include "node/engine/holdings/own_records/case_rows.h"
#include "node/engine/sharing/siblings/origins.h"

/* A case's id, and when it was opened: a later case of the same name has the same id, and is not meant. */
#define OFFER_CASE_BYTES (CASE_ID_BYTES + 8)

struct offer_terms {
    enum tlp label_max;
    bool internal;
    struct bytes filter, cases;
};
SCHEMA_FOR(offer_terms);

/* `opened_ms` 0: whenever it was opened. */
bool offer_names_case(const struct offer_terms *terms, const uint8_t case_id[static CASE_ID_BYTES], uint64_t opened_ms);
/* For `comity grant list`. */
void offer_grant_name(char out[static ORIGIN_NAME_BYTES], const struct engine *engine, struct bytes key);
void offer_grant_describe(struct buf *out, const struct engine *engine, struct bytes key, struct bytes terms);
void listing_grant_describe(struct buf *out, const struct engine *engine, struct bytes key, struct bytes state);

#endif
