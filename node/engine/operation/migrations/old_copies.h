/* old_copies: release 0.3.0 and earlier told the agency's other nodes of no copy. After the upgrade, one pass in the background
   makes those facts (memory/copied.h), so that the others can recall the copies if this node is lost.

   Meta key "copies-untold": the cursor at the upgrade; 0 once the copies in front of it are told. */
#ifndef NODE_OLD_COPIES_H
#define NODE_OLD_COPIES_H

#include "crypto/err.h"
#include "node/engine/base/runtime/state.h"

#include <stdint.h>

struct old_copies {
    uint64_t after, before; /* the cursors between these are left; `before` 0: none */
    bool failed;            /* some could not be read, so the next start repeats the pass */
};
MODULE_STATE(old_copies);

enum err old_copies_load(struct engine *engine);
void old_copies_work(struct engine *engine);

#endif
