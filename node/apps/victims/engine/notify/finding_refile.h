/* finding_refile: a team adds one school, and has nine million rows. Only the parts with a row in a network, AS or domain that has
   changed hands need new postings (finding_index.h), and the index itself finds them. This file spoils their stamps, in turns, and
   then stores that the others hold for the new table. Until then no part counts as filed under today's constituents.

   All parts are read again if the index cannot find the rows, as for a top-level domain, or if the node stops in between. */
#ifndef NODE_FINDING_REFILE_H
#define NODE_FINDING_REFILE_H

#include "node/base/hashtable.h"

struct engine;

/* A member of the index's state. The first two are stored. */
struct finding_refiling {
    uint64_t filing;        /* what the stamp of a current part has */
    uint64_t followed;      /* the generation of the table of constituents for which that holds */
    uint64_t heading;       /* the same, once the parts under `terms` are spoilt */
    struct hashtable terms; /* a set */
    size_t slot;            /* of the term at hand */
    uint64_t cursor;
    bool wide; /* all parts are concerned */
};

/* What decides about all rows of a table of constituents. */
struct table_outline {
    uint64_t generation;
    bool numbers, domains; /* it has such claims, so a row whose AS number or name cannot be read is nobody's */
};
struct table_outline finding_table_outline(const struct engine *engine);

/* Call with the claims of each constituent that changes, and finding_table_changed when the table has them all. */
void finding_claims_change(struct engine *engine, struct bytes before, struct bytes after);
void finding_table_changed(struct engine *engine, struct table_outline before);

enum err finding_refile_load(struct engine *engine);
/* False: there was nothing to do. */
bool finding_refile_turn(struct engine *engine);

#endif
