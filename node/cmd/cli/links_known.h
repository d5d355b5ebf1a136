/* links_known: which pinned agencies the running node has no link with, and why, for commands that name agencies. Silent where no
   node runs. */
#ifndef NODE_LINKS_KNOWN_H
#define NODE_LINKS_KNOWN_H

#include "node/cmd/cli/command.h"
#include "node/formats/json/json_out.h"

struct links_known {
    struct buf document; /* node/engine/admin/missing.h; empty: nobody was asked, or nobody answered */
};

#define LINKS_WHY_BYTES 512

/* All: every node without a link; otherwise those that ought to have one, and what else keeps objects from their readers. */
void links_ask(struct links_known *links, const struct invocation *invocation, bool all);
void links_free(struct links_known *links);

enum links_state { LINKS_UNKNOWN, LINKS_OPEN, LINKS_MISSING };
/* Of an agency by its name here: is any of its nodes linked? If none is, `why` says it of the first that has a reason, escaped. */
enum links_state links_of(const struct links_known *links, struct bytes agency, char why[static LINKS_WHY_BYTES]);

/* Of a publication that is on disk: its recipients (as ANSWER_AUDIENCE names them) that have no link with this node, so that it
   waits here for them. Nothing is appended when there are none, or when others carry it. */
void links_awaited_text(struct buf *out, const struct invocation *invocation, struct bytes audience);
void links_awaited_json(struct json_out *json, const struct invocation *invocation, struct bytes audience); /* an array of names */

#endif
