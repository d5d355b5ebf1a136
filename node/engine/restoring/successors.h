/* successors: lets a node that is restored from a backup (`comity restore`), the *successor*, read the epochs that others have
   sealed to the lost node since the backup. The successor notifies each author, with a signature of the lost node. The author adds
   the successor to the readers of these epochs and sends it their secrets (grants.h). PROTOCOL.md 5.16 Meta key "heir/NODE": a
   successor to which this node has not yet sent its secrets. Value: the start time (8 bytes), the lost node's id (16 bytes). */
#ifndef NODE_INGEST_SUCCESSORS_H
#define NODE_INGEST_SUCCESSORS_H

#include "gossip/statements/heir.h"
#include "node/engine/ownlog/statement.h"

/* Writes the signed claim to succeed a lost node, which `comity restore` puts into DIR/restored after the first line. */
void successors_mark_put(struct buf *out, const struct heir *heir);

/* Reads what successors_mark_put wrote. False: the mark has no such claim. */
bool successors_mark_read(struct heir *heir, const char *mark);
/* Tells each pinned agency that this node was restored as the successor of a lost node. */
void successors_announce(struct engine *engine, const struct heir *heir);
/* Sends the claim to one node. */
enum err successors_tell(struct engine *engine, const struct heir *heir, const struct agency *agency,
                         const uint8_t node_id[static NODE_ID_BYTES]) MUST_USE;

enum err successors_load(struct engine *engine) MUST_USE;
void successors_work(struct engine *engine);
statement_handler successors_take;

#endif
