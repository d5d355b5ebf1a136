/* heirs: lets a node that is restored from a backup (`comity restore`), the *heir*, read the epochs that others have
   sealed to the lost node since the backup. The heir notifies each author, with a signature of the lost node. The author adds
   the heir to the readers of these epochs and sends it their secrets (late_epochs.h). PROTOCOL.md 5.16 Meta key "heir/NODE": a
   heir to which this node has not yet sent its secrets. Value: the start time (8 bytes), the lost node's id (16 bytes). */
#ifndef NODE_HEIRS_H
#define NODE_HEIRS_H

#include "gossip/statements/heir.h"
#include "node/engine/base/ownlog/statement.h"

/* Writes the signed claim to succeed a lost node, which `comity restore` puts into DIR/restored after the first line. */
void heirs_mark_put(struct buf *out, const struct heir *heir);

/* Reads what heirs_mark_put wrote. False: the mark has no such claim. */
bool heirs_mark_read(struct heir *heir, const char *mark);
/* Tells each pinned agency that this node was restored as the heir of a lost node. A null batch is committed at once. */
void heirs_announce(struct engine *engine, struct store_batch *batch, const struct heir *heir);
/* Sends the claim to one node. */
enum err heirs_tell(struct engine *engine, struct store_batch *batch, const struct heir *heir, const struct agency *agency,
                    const uint8_t node_id[static NODE_ID_BYTES]);

/* A key in a PKCS#11 token is in no backup, so a copy of such a node (copies.h) begins with an unsigned claim. */
bool heirs_is_unsigned(const struct heir *heir);
/* Asks the running sibling to sign it. False: that node cannot be asked now. */
bool heirs_ask(struct engine *engine, const struct heir *heir);
/* At the sibling: takes the key process's answer to a frame with KEY_TAG_HEIR. Null: it has refused. */
void heirs_signed(struct engine *engine, uint64_t which, const uint8_t *signature);

enum err heirs_load(struct engine *engine);
void heirs_work(struct engine *engine);
statement_handler heirs_take;

#endif
