/* earlier_tools: the tokens, live clients and hooks that a node had when it was upgraded from 0.6.0 or before. They got everything
   up to their label then. Now they get only what is given by name (node/access/gets.h), like all others, with two exceptions: their
   block lists keep all values, and they hear of every withdrawal, since they may still hold the object.

   That is no right, so it stays out of the access files, where it would travel to the agency's other nodes. Row: ROW_EARLIER_TOOLS,
   written once; it is empty at a new node. */
#ifndef NODE_EARLIER_TOOLS_H
#define NODE_EARLIER_TOOLS_H

#include "crypto/bytes.h"
#include "node/engine/base/runtime/state.h"

struct hook;
struct live_client;
struct token;

struct earlier_tools {
    struct buf marks; /* 8 bytes each */
};
MODULE_STATE(earlier_tools);

enum err earlier_tools_load(struct engine *engine);
void earlier_tools_free(struct engine *engine);

/* Appends a mark of 8 bytes for each tool in the node's files. An error: those of a file that cannot be read are missing. */
enum err tool_marks_gather(struct buf *out, const struct engine *engine);
uint64_t tool_mark_client(const struct live_client *client);
uint64_t tool_mark_hook(const struct hook *hook);

bool earlier_token(const struct engine *engine, const struct token *token);
bool earlier_client(const struct engine *engine, const struct live_client *client);
bool earlier_hook(const struct engine *engine, const struct hook *hook);

#endif
