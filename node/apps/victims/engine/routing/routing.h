/* routing: the sender's own table of who gets the findings about which hosts. Each group has one.

   Say member B signs a profile with 192.0.2.0/24. Nothing goes to B for that, until a person here has reviewed the claim
   (routing_review.c). The entry then counts while one of B's claims covers it. When B withdraws the claim, the entry stops, and
   is deleted, so the same claim waits for a review if it returns. Entries from a file (routing_load.c) need no claim.

   The table is kept in shared settings, as *parts* (siblings/route_grants.h). A notification works on a copy of the
   entries in force (`struct routes`). */
#ifndef NODE_ROUTING_H
#define NODE_ROUTING_H

#include "node/engine/base/policy/groups.h"
#include "node/apps/victims/engine/routing/route_grants.h"
#include "node/formats/values/route_table.h"

#define ROUTING_PART_BYTES (32 * 1024) /* a suspension holds a part, and is a setting itself */
/* Of all groups together. Ended groups and `comity notify unroute` free them. */
#define ROUTING_PARTS_MAX 4096
#define ROUTING_BYTES_MAX (16u << 20)

struct routing {
    bool current; /* no profile has arrived since the last look */
    uint64_t grants_seen, groups_seen;
    struct buf waiting; /* for the matters: the groups whose members have new claims */
};
MODULE_STATE(routing);

void routing_free(struct engine *engine);
void routing_work(struct engine *engine);
void routing_arrived(struct engine *engine, struct store_batch *batch, const struct arrived *object);
void routing_matters(struct engine *engine, const struct matter_visitor *visitor);

/* The entries in force of one group, for route_table_find. */
struct routes {
    struct route_table table; /* a member is an index into `members` */
    struct routes_member {
        uint8_t id[AGENCY_ID_BYTES];
    } members[LIMIT_GROUP_MEMBERS]; /* those that have an entry; this agency may be one */
    size_t member_count;
    uint64_t waiting; /* claims that wait for a review */
};
/* Call routes_free in any case. */
enum err routes_read(struct routes *out, const struct engine *engine, const struct group_known *known);
void routes_free(struct routes *routes);

/* --- parts --- */

struct route_part {
    struct route_part_key key;
    struct bytes lines; /* valid until this part changes */
};

struct route_parts {
    struct route_part *list; /* sorted by key; the caller frees it */
    size_t count;
};

/* `group_id` null: of all groups. */
enum err route_parts_read(struct route_parts *out, const struct engine *engine, const uint8_t *group_id);
/* Appends the lines of the member's parts from this source. */
void route_parts_lines(struct buf *out, const struct route_parts *parts, const uint8_t *agency_id, enum route_source source);
struct route_part_key route_part_key(const struct group_known *known, const uint8_t *agency_id, enum route_source source);
/* Refuses if the table may not grow by so much. */
enum err route_parts_may_grow(struct engine *engine, struct client *client, int64_t bytes, size_t members);
/* Makes new parts of these lines, in the client's name. */
enum err route_parts_add(struct engine *engine, const struct client *client, struct route_part_key key, struct bytes lines);
/* Leaves only these of a part's lines. Without a client, a sibling's change of the same part wins. */
enum err route_part_narrow(struct engine *engine, const struct client *client, const struct route_part *part,
                           const struct buf *lines);
/* Can the agency be sent anything in this group? */
bool routing_reaches(const struct engine *engine, const struct group_known *known, const uint8_t *agency_id);
/* Appends the part's lines that are in force. */
void route_part_in_force(struct buf *out, const struct engine *engine, const struct group_known *known,
                         const struct route_part *part);

/* --- claims --- */

/* A member's claims, as lines. One that is wider than any real constituency is never routed: more than a /8 of IPv4 or a /16 of
   IPv6, all networks of a member that add up to more than 16 such, and a top-level domain that is no country's. */
struct route_claims {
    struct buf lines, too_wide;
    uint64_t at_ms;
};
enum err route_claims_read(struct route_claims *out, const struct engine *engine, const struct group_known *known,
                           const uint8_t *agency_id);
void route_claims_free(struct route_claims *claims);
/* Appends the lines that one of the claims covers. */
void route_claims_cover(struct buf *out, const struct route_claims *claims, struct bytes lines);
/* Appends the claims that the table does not have for this member. */
void route_claims_waiting(struct buf *out, const struct route_claims *claims, const struct route_parts *parts,
                          const uint8_t *agency_id);
uint64_t route_claims_count(const struct engine *engine, const struct group_known *known, const struct route_parts *parts,
                            const uint8_t *agency_id); /* of those */

/* --- requests --- */

/* Turns the entries that a user typed into lines, or refuses. */
enum err routing_typed(struct buf *out, struct client *client, struct bytes typed);

/* The files' entries that a client has sent so far. */
struct routing_upload {
    struct routing_wanted *list;
    size_t count, capacity, bytes;
};
CLIENT_STATE(routing_upload);
void routing_upload_left(struct engine *engine, struct client *client);

#endif
