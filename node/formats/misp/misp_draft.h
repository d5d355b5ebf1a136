/* misp_draft: what counts of a MISP event that was edited, and is not published again yet. The draft adds nothing. But whatever it
   takes back applies at once: an attribute that is deleted, changed in value or no longer for detection, a further marking, and a
   narrower distribution. Pure. */
#ifndef NODE_MISP_DRAFT_H
#define NODE_MISP_DRAFT_H

#include "node/formats/json/jsontree.h"

struct misp_event;

/* Does the event say that it is not published? One without that member is no draft. Neither is a node's own export, which says so
   only to keep a MISP from passing it on; once a MISP has had it, it has the number of its creator there. */
bool misp_draft_is(const struct misp_event *event);

/* Appends {"Event": ...}: the event `taken`, without what `draft` takes back. Both are the members "Event" of texts in `tree`.
   ERR_MEMORY. */
enum err misp_draft_apply(struct buf *out, const struct jsontree *tree, uint32_t taken, uint32_t draft);

#endif
