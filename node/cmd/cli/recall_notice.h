/* recall_notice: explains why a command did not find an object: who recalled it, when and why, or that the text is not an id. */
#ifndef NODE_RECALL_NOTICE_H
#define NODE_RECALL_NOTICE_H

#include "crypto/bytes.h"
#include "node/cmd/cli/command.h"

/* Appends "; police.example recalled it on 2026-01-31T12:00:00Z: wrong person", or nothing if the node knows of no recall. If the
   text is not an object id, appends a note that says so. */
void recall_notice_put(struct buf *out, const struct invocation *invocation, const char *id);
/* What `comity get` says when it finds nothing. It does not tell an object that the policy hides from one that is not stored. */
enum outcome recall_notice_unreadable(const struct invocation *invocation, const char *id) MUST_USE;

#endif
