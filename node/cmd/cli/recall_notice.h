/* recall_notice: for commands that look for an object in vain: who took it back, when and why, or that a value is no id. */
#ifndef NODE_RECALL_NOTICE_H
#define NODE_RECALL_NOTICE_H

#include "crypto/bytes.h"
#include "node/cmd/cli/command.h"

/* Appends "; police.example took it back on 2026-01-31T12:00:00Z: wrong person", or nothing where the node knows of no recall. Of a
   text that is no id of an object it says so. */
void recall_notice_put(struct buf *out, const struct invocation *invocation, const char *id);

#endif
