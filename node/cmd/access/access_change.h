/* access_change: code shared by `comity token` and `comity client`. It locks and reads the file that lists who may use the
   node's services, rewrites it with one line added or removed, and notifies the running node. */
#ifndef NODE_ACCESS_CHANGE_H
#define NODE_ACCESS_CHANGE_H

#include "node/access/access_files.h"
#include "node/cmd/cli/client.h"
#include "node/cmd/cli/cmd.h"

struct access_change {
    const struct access_kind *kind;
    struct buf file; /* as it is; empty when there is none */
    int lock;        /* while it is changed; -1: it is only read */
};

/* Ends with access_change_end, also after a failure. */
enum outcome access_change_open(const struct invocation *invocation, struct access_change *change, enum access_file file,
                                bool write);
void access_change_end(struct access_change *change);

/* The file without the lines of this name (no data: with all of them), and with this line (no data: none), which ends with a
   newline. Then `question` tells the node, if one runs, and the answer is waited for. */
enum outcome access_change_save(const struct invocation *invocation, struct access_change *change, struct bytes without,
                                struct bytes added, const struct link_question *question);

#endif
