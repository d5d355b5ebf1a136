/* constituency: the networks and domains for which this agency answers, by its own profiles in all groups and its table of
   constituents (constituents.h). A partner's object that names one of them concerns this agency (ingest/concerns.h). */
#ifndef NODE_CONSTITUENCY_H
#define NODE_CONSTITUENCY_H

#include "gossip/records/item.h"
#include "gossip/statements/profile.h"
#include "node/engine/base/runtime/state.h"
#include "node/formats/values/route_table.h"

struct constituency {
    struct route_table table; /* of the profiles */
    uint64_t stamp;           /* changes with the profiles */
};
MODULE_STATE(constituency);

/* Call it whenever one of this agency's profiles has changed or gone. */
enum err constituency_read(struct engine *engine);
void constituency_free(struct engine *engine);
uint64_t constituency_stamp(const struct engine *engine); /* changes with the profiles and the table */
/* `host`: an address, a network or a domain. */
bool constituency_has(const struct engine *engine, struct observable host);

/* Adds what any agency's profile claims, for member 0. A partner may have sent any bytes; what is no claim is passed over. */
enum err constituency_add(struct route_table *out, const struct profile *profile);

#endif
