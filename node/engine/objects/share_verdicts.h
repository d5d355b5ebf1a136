/* share_verdicts: remembers what share_verify said about stored shares, so that showing one again checks no signature. A crafted
   share has about 200 of them. A verdict is found by a hash of everything that it depends on, so none is ever out of date. The
   table is in memory and has a fixed size: after a restart, or if another share has taken its row, a share is verified again. */
#ifndef NODE_SHARE_VERDICTS_H
#define NODE_SHARE_VERDICTS_H

#include "gossip/statements/share.h"
#include "node/engine/runtime/state.h"

struct share_verdicts {
    struct share_verdict *rows; /* null until a share is shown */
};
MODULE_STATE(share_verdicts);

/* Like share_verify. `facts` and `original` must hold what share_read returned for `text`. */
enum err share_verify_once(struct engine *engine, struct share_facts *facts, struct item *original, struct bytes text,
                           const struct agency *author, const struct share_way *way, const char **why) MUST_USE;
void share_verdicts_free(struct engine *engine);

#endif
