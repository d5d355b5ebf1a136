/* shortfall: a verdict says "block", and a firewall still lacks the value. Say a partner has sent it to a hidden group, and the
   firewall's token was not given `hidden-groups`. The answer to a search, and `comity status`, then name the token and the cause.

   The tokens are those that may pull a block list, but for the constituents'. */
#ifndef NODE_SHORTFALL_H
#define NODE_SHORTFALL_H

#include "node/assess/verdict.h"
#include "node/engine/holdings/blocking/blocklists.h"

/* Sets verdict->lacking, if a person asks. Only operators learn the tokens' names. Views end. */
void shortfall_of_value(struct engine *engine, const struct principal *asker, struct observable value,
                        struct value_verdict *verdict);

struct shortfall {
    uint64_t values;
    char why[VERDICT_LACKING_BYTES]; /* from a sample of them */
};
/* Counts the values of `all` that the token's list lacks. ERR_BUSY: ask again. ERR_NOT_FOUND: the token pulls no list, or the
   node would have to build a large one that no firewall needs. */
enum err shortfall_count(struct engine *engine, const struct blocklist *all, const struct token *token, bool small,
                         struct shortfall *out);

#endif
