/* share_verdicts: caches the results of share_verify for stored shares (re-shared objects), so that showing a share again checks no
   signature. A maliciously crafted share can have about 200 signatures. A result is found by a hash of everything that it depends
   on, so none is ever out of date. The table is in memory and has a fixed size: after a restart, or if another share has taken its
   row, a share is verified again. */
#ifndef NODE_SHARE_VERDICTS_H
#define NODE_SHARE_VERDICTS_H

#include "gossip/statements/share.h"
#include "node/engine/base/runtime/state.h"

struct share_verdicts {
    struct share_verdict *rows; /* the cached results of verifying re-shared objects; null until the first such object is shown */
};
MODULE_STATE(share_verdicts);

/* Verifies a re-shared object like share_verify, but uses the cached result if there is one. `facts` and `original` must hold what
   share_read returned for `text`. */
enum err share_verify_once(struct engine *engine, struct share_facts *facts, struct item *original, struct bytes text,
                           const struct agency *author, const struct share_way *way, const char **why);
void share_verdicts_free(struct engine *engine);

#endif
