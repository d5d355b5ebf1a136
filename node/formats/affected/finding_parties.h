/* finding_parties: the members that can act on a finding. For a host they are the holder of its network and the owner of its own
   name. For an account they are the owners of its domain and of its site, and nobody else. Pure. */
#ifndef NODE_FINDING_PARTIES_H
#define NODE_FINDING_PARTIES_H

#include "node/formats/affected/finding.h"
#include "node/formats/values/route_table.h"

struct finding_parties {
    uint32_t *members; /* the caller's, with room for all of the table's; each stands once */
    size_t count;
    /* Why a further party may be missing: */
    bool tied;   /* the entries of two members fit equally well */
    bool unread; /* an AS number or a name cannot be read, and the table has entries that it might fit */
};

void finding_parties_find(struct finding_parties *out, const struct route_table *table, const struct finding *row);

#endif
