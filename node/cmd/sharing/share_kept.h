/* share_kept: `comity share` of an object that the agency keeps for itself. The command reads it from the node, and publishes it as
   the agency's own, through the gate that any file passes (node/engine/objects/twins.h). */
#ifndef NODE_SHARE_KEPT_H
#define NODE_SHARE_KEPT_H

#include "node/cmd/cli/command.h"

struct share_kept {
    bool found;          /* the object is a kept one */
    bool file;           /* which goes with all its content, or not at all */
    struct buf text;     /* what may go of it, as lines of STIX */
    uint64_t restricted; /* parts that may not, and of which the user was told */
};

/* Release out->text in any case. */
enum outcome share_kept_read(const struct invocation *invocation, struct share_kept *out) MUST_USE;

#endif
