/* access_change: for `comity client` and `comity token change`. It locks and reads the file that lists who may use the
   node's services, rewrites it with one line added or removed, and notifies the running node. */
#ifndef NODE_ACCESS_CHANGE_H
#define NODE_ACCESS_CHANGE_H

#include "node/access/access_files.h"
#include "node/cmd/cli/client.h"
#include "node/cmd/cli/cmd.h"

struct access_change {
    enum access_file which;
    const struct access_kind *kind;
    struct buf file; /* the file's present contents; empty if it does not exist */
    int lock;        /* descriptor of the lock that is held while the file is changed; -1: opened only for reading */
};

/* Opens and reads an access file. Call access_change_end afterwards, even after a failure. */
enum outcome access_change_open(const struct invocation *invocation, struct access_change *change, enum access_file file,
                                bool write);
void access_change_end(struct access_change *change);

/* Rewrites an access file (of tokens, clients or users): drops the lines for the name `without` (null: none), and appends the text
   `added` (null: none), which ends with a newline. Then sends `question` to the node, if one is running, and waits for the
   answer. */
enum outcome access_change_save(const struct invocation *invocation, struct access_change *change, struct bytes without,
                                struct bytes added, const struct link_question *question);

#endif
