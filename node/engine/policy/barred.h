/* barred: what this node must not do while it lacks a sibling's change. siblings/unapplied.h sets and lifts the bars. */
#ifndef NODE_BARRED_H
#define NODE_BARRED_H

#include "node/access/access_files.h"
#include "node/engine/runtime/state.h"

#define BARRED_SENDING "this node has no room for a change of access from another node of this agency"

struct barred {
    /* For each access file, the keys of its outdated lines, each with a line feed behind it. */
    struct buf keys[ACCESS_FILE_END];
    bool sending; /* no object may leave this node */
};
MODULE_STATE(barred);

/* Takes the outdated lines out of the text of an access file, so that they admit nobody. */
void barred_lines_drop(const struct engine *engine, enum access_file file, struct buf *text);
void barred_free(struct engine *engine);

#endif
