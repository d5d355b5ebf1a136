/* requests_routing: the sender's routing table (node/engine/routing/). node/control/requests.h explains the notation. */
#ifdef REQUEST

VERBS(253, ASK_ROUTES)
/* Reply: {entries: [{agency, entry, source}...], group, members: [{agency, claim, file, member, registry, waiting}...], next}.
   `next` is the `from` of the following page, or 0. */
VERB(ASK_ROUTES, "list", "notify routes", TABLE(ask_routes_list), BY_LOGIN | BY_ANALYSTS, 0, routing_ask_list)
/* Reply: {accepted, claims: [{agency, claim, other, other_entry, overlap, overlaps}...], code, group, more, too_wide: [{agency,
   claim}...]}. `overlap` is "same", "inside", "around" or "". */
VERB(ASK_ROUTES, "review", "notify review", TABLE(ask_routes), BY_LOGIN | BY_ANALYSTS, 0, routing_ask_review)
/* The same reply. It is refused unless `code` is that of the same review now. */
VERB(ASK_ROUTES, "accept", "notify accept", TABLE(ask_routes), BY_LOGIN | BY_ANALYSTS,
     CHANGES | NAMES | NEEDS(ROUTES) | WIDENS | IF_STOLEN(UNDONE), routing_ask_review)
/* Reply: {removed}. */
VERB(ASK_ROUTES, "unroute", "notify unroute", TABLE(ask_routes), BY_LOGIN | BY_ANALYSTS,
     CHANGES | NAMES | NEEDS(ROUTES) | IF_STOLEN(LISTED), routing_ask_unroute)
/* Some entries of the files. They wait at this connection for "load", with which they replace all entries from files, or for
   "compare", which changes nothing. Reply to both: {loaded, members: [{added, agency, entries, removed, source}...]}. */
VERB(ASK_ROUTES, "put", "notify put", TABLE(ask_routes_put), BY_LOGIN, 0, routing_ask_put)
VERB(ASK_ROUTES, "compare", "notify compare", TABLE(ask_named), BY_LOGIN, 0, routing_ask_load)
VERB(ASK_ROUTES, "load", "notify load", TABLE(ask_named), BY_LOGIN, CHANGES | NAME | WIDENS | IF_STOLEN(UNDONE), routing_ask_load)

#elif !defined NODE_REQUESTS_ROUTING_H
#define NODE_REQUESTS_ROUTING_H

#include "node/control/bodies.h"

#define ROUTES_PAGE_MAX 2000

/* An empty `member` or `entries` stands for all. */
struct ask_routes {
    struct bytes verb, group, member;
    struct bytes entries; /* as typed, a line each */
    struct bytes code;
};
SCHEMA_FOR(ask_routes);

struct ask_routes_list {
    struct bytes group, member;
    struct bytes covering; /* only the entries that cover this address, AS number, name or country */
    uint64_t from, limit;
};
SCHEMA_FOR(ask_routes_list);

struct ask_routes_put {
    struct bytes group, member;
    bool registry;
    struct bytes entries;
};
SCHEMA_FOR(ask_routes_put);

#endif
