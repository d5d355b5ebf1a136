/* profile_rows: each agency's latest profile for each group (gossip/statements/profile.h). node/engine/sharing/community/profiles.h
   exchanges and shows them. */
#ifndef NODE_PROFILE_ROWS_H
#define NODE_PROFILE_ROWS_H

#include "gossip/statements/profile.h"
#include "node/engine/base/runtime/records.h"
#include "node/engine/base/runtime/state.h"

#define PROFILES_EACH_MAX 16 /* groups for which one partner's profile is kept */

MODULE_STATE_AS(profile_rows, records);

enum err profiles_load(struct engine *engine);
void profiles_free(struct engine *engine);

/* A profile is valid until any profile changes. */
bool profile_at(const struct engine *engine, size_t index, struct profile *out);
/* Returns its index; SIZE_MAX: there is none. */
size_t profile_find(const struct engine *engine, const uint8_t *group_id, const uint8_t *agency_id, struct profile *out);
/* Keeps it, unless a later one is held. */
enum err profile_keep(struct engine *engine, struct store_batch *batch, const uint8_t *agency_id, const struct profile *profile);
/* Dates and stores this agency's profile; profiles_tell sends it. */
enum err profile_set(struct engine *engine, struct profile *profile);

#endif
