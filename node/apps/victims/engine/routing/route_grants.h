/* route_grants: the routing table of `comity notify` as grants (origins.h), since it decides who learns of which victims.

   A table can have 100,000 entries, and a shared setting (ACCESS_ROUTES) holds one *part* of it: entries for one member of one
   group from one source, a line each (route_scope.h). New entries always make a new part, and a part only shrinks afterwards. So
   each part has one origin, which ends with it, and a theft suspends exactly the entries that the stolen node added.
   gossip/AGENCY.md 4 */
#ifndef NODE_ROUTE_GRANTS_H
#define NODE_ROUTE_GRANTS_H

#include "node/engine/sharing/siblings/origins.h"

/* The numbers are sent and stored. */
enum route_source { ROUTE_FROM_CLAIM, ROUTE_FROM_FILE, ROUTE_FROM_REGISTRY, ROUTE_SOURCE_COUNT };

struct route_part_key {
    uint8_t group_id[HASH_BYTES], agency_id[AGENCY_ID_BYTES];
    uint8_t source;
    uint8_t at_ms[8]; /* of claims: the time of the profile that was reviewed */
    uint8_t nonce[8];
};

size_t route_lines_count(struct bytes lines);
/* Appends `lines` without those that are in `others`. */
void route_lines_without(struct buf *out, struct bytes lines, struct bytes others);
/* Appends the first few, each after a space, and how many more there are. */
void route_lines_describe(struct buf *out, struct bytes lines);

/* For its row among the kinds of grants. */
bool route_grant_good(struct bytes key, struct bytes lines);
bool route_grant_drops(struct bytes before, struct bytes after);
void route_grant_name(char out[static ORIGIN_NAME_BYTES], const struct engine *engine, struct bytes key);
void route_grant_take_back(struct buf *out, const struct grant_change *change, struct bytes now);
void route_grant_describe(struct buf *out, const struct engine *engine, struct bytes key, struct bytes lines);

#endif
