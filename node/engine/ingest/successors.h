/* successors: a node that is restored from a backup (`comity restore`) can read the epochs that others have sealed to the lost node
   since the backup. It notifies each author, with a signature of the lost node. The author adds it to the readers of these epochs
   and sends it their secrets (grants.h). PROTOCOL.md 5.16
   Meta: "heir/NODE", a successor that this author has not served yet: the start time, 8 bytes; the lost node, 16 bytes. */
#ifndef NODE_SUCCESSORS_H
#define NODE_SUCCESSORS_H

#include "gossip/statements/heir.h"
#include "node/engine/ownlog/statement.h"

/* Writes the signed claim to succeed a lost node, which `comity restore` puts into DIR/restored after the first line. */
void successors_mark_put(struct buf *out, const struct heir *heir);

/* Notifies each pinned author that this node succeeds a lost node. `mark` contains the text from successors_mark_put. */
void successors_announce(struct engine *engine, const char *mark);

enum err successors_load(struct engine *engine) MUST_USE;
void successors_work(struct engine *engine);
statement_handler successors_take;

#endif
