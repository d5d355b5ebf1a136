/* listing_grants: the listing of a case for a partner's blind questions as a grant (origins.h). Its state is the body of its case
   row. Its origin is the node that listed the case, and also each other node that has changed the case or its records since. Case
   rows name no maker, so the node that sent one counts. */
#ifndef NODE_LISTING_GRANTS_H
#define NODE_LISTING_GRANTS_H

#include "node/engine/cases/case_rows.h"
#include "node/engine/siblings/origins.h"

struct listing_key {
    uint8_t case_id[CASE_ID_BYTES], agency_id[CASE_KEY_BYTES]; /* as in the case's row */
};

struct listing_grants {
    uint64_t after; /* the case rows up to this number have their origins */
};
MODULE_STATE(listing_grants);

enum err listing_grants_load(struct engine *engine) MUST_USE;
/* Records the origins of rows from other nodes, and forgets those of listings that are gone. */
void listing_grants_work(struct engine *engine);

struct bytes listing_grant_key(struct listing_key *out, const uint8_t case_id[static CASE_ID_BYTES], const uint8_t *agency_id);
/* Records that `by` has just listed the case at this node. */
enum err listing_grant_note(struct engine *engine, struct store_batch *batch, struct bytes key, const char *by) MUST_USE;
/* The next three take a key that origin_key_fits has accepted. The name has the case's id, because its name may be a person's. */
void listing_grant_name(char out[static ORIGIN_NAME_BYTES], const struct engine *engine, struct bytes key);
/* Empty: the case is not listed for that partner. Valid until the next change of any case. */
struct bytes listing_grant_state(const struct engine *engine, struct bytes key);
/* Lists the case again in the name of `by`, or with an empty state withdraws it. */
enum err listing_grant_impose(struct engine *engine, struct bytes key, struct bytes state, const char *by) MUST_USE;

#endif
