/* barred: what this node must not do while it lacks a sibling's change. siblings/unapplied.h sets and lifts the bars. */
#ifndef NODE_BARRED_H
#define NODE_BARRED_H

#include "node/access/access_files.h"
#include "node/engine/base/runtime/state.h"

struct barred {
    /* For each access file, the keys of its outdated lines, each with a line feed behind it. */
    struct buf keys[ACCESS_FILE_END];
    bool access, policy; /* no object may leave this node, for want of such a change */
};
MODULE_STATE(barred);

/* Why no object may leave this node; null: objects may. */
const char *barred_sending(const struct engine *engine);
/* Takes the outdated lines out of the text of an access file, so that they admit nobody. */
void barred_lines_drop(const struct engine *engine, enum access_file file, struct buf *text);
void barred_free(struct engine *engine);

#endif
