/* forked: objects that this node published after a fork of its log (PROTOCOL.md 4.5). They were acknowledged, but partners accept
   none of them. When the node starts with a new key, it records them with their readers, and publishes them again under that key
   when an operator asks (`comity publish --again-forked`). Meta: "secret/forked/SEQ": version 1, u16 count of readers, their node
   ids, the block's first cursor 8, its count of items 4. */
#ifndef NODE_FORKED_H
#define NODE_FORKED_H

#include "crypto/agency.h"

struct engine;
struct client;
struct frame;

/* Records the objects published after the log of `old_node` forked. Call at the first start with a new key, before the recipients
   of the old key's epochs are forgotten. */
enum err forked_keep(struct engine *engine, const uint8_t old_node[static NODE_ID_BYTES]) MUST_USE;
/* Returns the number of objects that were published after a fork of this node's log, and wait to be published again. */
uint64_t forked_count(const struct engine *engine);
/* most object ids listed in the answer {count, objects, published} to FRAME_ASK_FORKED */
#define FORKED_IDS_MAX 4096

#endif
