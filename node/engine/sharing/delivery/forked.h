/* forked: objects that this node published after a fork of its log (PROTOCOL.md 4.5). They were acknowledged, but partners accept
   none of them. When the node starts with a new key, it records these objects with their readers, and publishes them again under
   the new key when an operator asks (`comity publish --again-forked`). Meta key "secret/forked/SEQ", one per block: version 1, the
   number of readers (2 bytes), their node ids, the block's first cursor (8 bytes), its number of items (4 bytes). */
#ifndef NODE_FORKED_H
#define NODE_FORKED_H

#include "crypto/agency.h"

struct engine;
struct client;
struct frame;

/* Records which objects the log of `old_node`, this node's former identity, published after it forked, so that they can be
   published again. Call at the first start with a new key, before the recipients of the old key's epochs are forgotten. */
enum err forked_keep(struct engine *engine, const uint8_t old_node[static NODE_ID_BYTES]);
/* Returns the number of objects that were published after a fork of this node's log, and wait to be published again. */
uint64_t forked_count(const struct engine *engine);
/* most object ids listed in the answer {count, objects, published} to FRAME_ASK_FORKED */
#define FORKED_IDS_MAX 4096

#endif
