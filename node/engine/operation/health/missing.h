/* missing: explains why there is no link with a node. It reports only known facts: the result of a dial, the contents of the
   certificates, and information that this node has received. */
#ifndef NODE_MISSING_H
#define NODE_MISSING_H

#include "gossip/core/gossip.h"

struct client;
struct engine;
struct frame;
struct matter_visitor;
struct metrics;

struct missing {
    const char *cause; /* why there is no link, as a keyword for programs; "": no link is missing */
    char text[500];    /* why there is no link, for people; includes the remedy, if there is one */
    size_t advice_at;  /* where the remedy for the command line begins in `text`; 0: there is none */
};

/* Fills `out` with the reason why this node has no link to the node that `view` describes. The cause in `out` is "" if that node is
   linked, or is this node itself. */
void missing_link(const struct engine *engine, const struct gossip_peer_view *view, struct missing *out);

/* Reports an open matter if this node has no link and is refused, as a revoked node is; and one for each partner for
   which a `direct` block waits without a path. */
void missing_matters(const struct engine *engine, const struct matter_visitor *visitor);

/* The metrics about partners that are not reached. */
void missing_figures(const struct engine *engine, struct metrics *out);

/* FRAME_ASK_LINKS: array of 1: all (bool). The reply is a document that supplements the status and peers documents:
   - "unlinked": an array of maps: agency, agency_linked (another node of that agency is linked), cause, node, why.
   - "unlinked_more": the number of rows that did not fit.
   With `all`, it lists every node without a link. Otherwise it lists the nodes that should have one: in a full mesh all that can,
   else those that refuse this node, are silent for days or with most others, or whose log no peer carries here. It then adds
   "partners", the agencies that are not healthy or not direct (node/engine/base/runtime/health.h), and the other causes that keep
   objects from their readers:
   "forked_objects", "moved", "publications_dropped", "waiting_for" (node/engine/base/owed/owed.h) and "web_certificate_days" (nil:
   there is no web certificate). */
#define MISSING_ROWS_MAX 2048

#endif
