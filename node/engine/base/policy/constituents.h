/* constituents: the organisations for which this agency answers, and which have no node: hospitals, ministries, utilities.

   This file is the table as it stands in memory, for look-ups. Its rows are shared settings (siblings/constituent_grants.h), and
   node/apps/victims/engine/constituents/ fills it from them. A host belongs to the constituent with the narrowest claim, as in a
   routing table (formats/values/route_table.h). Pointers into the table are valid for one round of the engine's loop. */
#ifndef NODE_CONSTITUENTS_H
#define NODE_CONSTITUENTS_H

#include "node/engine/base/runtime/state.h"
#include "node/formats/affected/constituent.h"
#include "node/formats/affected/finding.h"
#include "node/formats/values/route_table.h"

struct constituents {
    struct constituent *rows; /* sorted by id */
    size_t count;
    struct route_table claims; /* a member is an index into `rows` */
    uint64_t generation;       /* a hash of all ids and claims, so it outlasts a restart; 0: the table is empty */
    uint64_t settled;          /* the generation, once a sibling's load has arrived whole: the quarantine follows this one */
    size_t capacity;
    struct arena texts;
    uint32_t *places; /* room for constituents_of_row */
    uint64_t *ids;
};
MODULE_STATE(constituents);

/* The table is for those who see all groups and TLP:AMBER. */
struct principal;
bool constituents_shown(const struct principal *principal);

/* Null: there is none. A name may also be an id. */
const struct constituent *constituent_find(const struct engine *engine, uint64_t id);
const struct constituent *constituent_named(const struct engine *engine, struct bytes name);
const struct constituent *constituent_of_token(const struct engine *engine, struct bytes about);
const struct constituent *constituent_of_host(const struct engine *engine, const struct route_host *host);

/* The constituents that can act on a finding (formats/affected/finding_parties.h): mostly one, and two if the address is one's and
   the name another's. Returns how many there are; *ids is valid until the next call. */
size_t constituents_of_row(const struct engine *engine, const struct finding *row, const uint64_t **ids);
bool constituent_owns(const struct engine *engine, uint64_t id, const struct finding *row);

/* Adds all claims to a routing table, for one member. */
enum err constituents_route(struct route_table *out, const struct engine *engine, uint32_t member);

/* Builds a table: zero-initialise, add each row, which is copied, and finish. Release it in any case. */
enum err constituents_add(struct constituents *table, const struct constituent *row);
enum err constituents_finish(struct constituents *table);
enum err constituents_order(struct constituents *table); /* the first half of finishing, if that is to take two turns */
/* Changes one row of a finished table; null removes it. The old texts stay in the arena. After an error, release the table. */
enum err constituents_put(struct constituents *table, uint64_t id, const struct constituent *row);
const struct constituent *constituents_row(const struct constituents *table, uint64_t id);
void constituents_release(struct constituents *table);
void constituents_free(struct engine *engine);

#endif
