/* links_known: which pinned agencies the running node has no link with, and why, for commands that name agencies. Silent where no
   node runs. */
#ifndef NODE_LINKS_KNOWN_H
#define NODE_LINKS_KNOWN_H

#include "node/cmd/cli/command.h"
#include "node/formats/json/json_out.h"
#include "node/formats/text/name_list.h"

struct links_known {
    /* the node's report on missing links (node/engine/operation/health/missing.h); empty if the node was not asked for the report,
       or did not answer */
    struct buf document;
};

#define LINKS_WHY_BYTES 512
#define LINKS_LINES_MAX 4 /* more missing links than these share a line */

/* Asks the node for its missing links. With `all`, it lists every node without a link; otherwise only those that should have one,
   and other reasons why objects do not reach their readers. */
void links_ask(struct links_known *links, const struct invocation *invocation, bool all);
void links_free(struct links_known *links);

enum links_state { LINKS_UNKNOWN, LINKS_OPEN, LINKS_MISSING };
/* Tells whether any node of the named agency is linked. If none is, `why` gets the first known reason, escaped. */
enum links_state links_of(const struct links_known *links, struct bytes agency, char why[static LINKS_WHY_BYTES]);

/* Waits, for some seconds at most, while the node is dialling this agency for the first time. */
void links_wait(const struct invocation *invocation, const char *agency);

/* The partners that are not healthy or not direct (node/engine/base/runtime/health.h), for people. */
struct links_trouble {
    struct name_list silent, unreached, indirect;
    bool direct_waits; /* something waits for one of `indirect` that needs a link */
    char cut_off[200]; /* a sentence, if most of all partners are silent */
};
/* With an `audience` (the body of ANSWER_AUDIENCE), of its recipients only. */
void links_trouble(struct links_trouble *out, struct bytes document, struct bytes audience);

/* For a publication that was just stored: appends the names of the recipients in `audience` (the body of ANSWER_AUDIENCE) that have
   no link with this node, and so get the publication later. Recipients already reported as offline are left out. Also warns of
   their health. `direct`: the publication's label needs a link. */
void links_awaited_text(struct buf *out, const struct invocation *invocation, struct bytes audience, bool direct);
/* The same as the keys "waiting_for_link", "partners" and "partners_cut_off". */
void links_awaited_json(struct json_out *json, const struct invocation *invocation, struct bytes audience);

#endif
