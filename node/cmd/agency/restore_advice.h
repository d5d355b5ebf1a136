/* restore_advice: what `comity restore` tells a person once the node is made. */
#ifndef NODE_RESTORE_ADVICE_H
#define NODE_RESTORE_ADVICE_H

#include "node/cmd/agency/adding.h"
#include "node/cmd/agency/owner.h"

struct restore_facts {
    const struct adding *adding;
    const struct owner *owner;
    const struct agency_node *lost; /* null: not known */
    uint64_t backup_ms;             /* 0: not known */
    bool introduces;                /* the node can bring its chain to partners itself */
};

/* Warns of what the settings name, and this machine lacks. */
void restore_missing_tell(const struct invocation *invocation, const struct config *config);
void restore_next_tell(const struct invocation *invocation, const struct restore_facts *facts);
/* The same for a node that is added beside the one that it was copied from. */
void restore_sibling_tell(const struct invocation *invocation, const struct restore_facts *facts);

#endif
