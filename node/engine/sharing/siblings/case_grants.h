/* case_grants: what a sibling's change of a case grants (origins.h). Case rows name no maker, so the node that sent one counts.

   A listing lets a partner ask blind questions about the case. Its state is the body of its case row. Its origin is the node that
   listed the case, and also each other node that has changed the case or its records since.
   A lowered label lets more users see a case or a record. Its state is that label, in one byte.
   All other changes, also those of tags, are only counted, for a person to review after a theft (decisions.h). */
#ifndef NODE_CASE_GRANTS_H
#define NODE_CASE_GRANTS_H

#include "node/engine/holdings/own_records/case_rows.h"
#include "node/engine/sharing/siblings/origins.h"

struct case_grant_key {
    uint8_t case_id[CASE_ID_BYTES], row_key[CASE_KEY_BYTES]; /* the key of a listing is the start of the partner's id */
};

struct case_grants {
    uint64_t after; /* the case rows up to this number have their origins */
    uint64_t tags;  /* and the tags up to this one are counted */
};
MODULE_STATE(case_grants);

enum err case_grants_load(struct engine *engine);
/* Records the origins of rows from other nodes, and forgets those of erased cases. */
void case_grants_work(struct engine *engine);

struct bytes case_grant_key(struct case_grant_key *out, const uint8_t case_id[static CASE_ID_BYTES], const uint8_t *row_key);
/* Records that `by` has just listed the case at this node. */
enum err listing_grant_note(struct engine *engine, struct store_batch *batch, struct bytes key, const char *by);

/* For grant_kinds.c. A name has the case's id, because its name may be a person's. */
void listing_grant_name(char out[static ORIGIN_NAME_BYTES], const struct engine *engine, struct bytes key);
enum err listing_grant_state(struct buf *out, const struct engine *engine, struct bytes key);
enum err listing_grant_impose(struct engine *engine, struct bytes key, struct bytes state, const char *by);
void label_grant_name(char out[static ORIGIN_NAME_BYTES], const struct engine *engine, struct bytes key);
void label_grant_take_back(struct buf *out, const struct grant_change *change, struct bytes now);
enum err label_grant_state(struct buf *out, const struct engine *engine, struct bytes key);
enum err label_grant_impose(struct engine *engine, struct bytes key, struct bytes state, const char *by);

#endif
