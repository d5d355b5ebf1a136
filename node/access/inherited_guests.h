/* inherited_guests: a restored node serves the guests of the node that it replaces. It has that node's address and catalogues, and
   without it no recall would reach them.

   The guests' lines keep the lost node's id: to write them anew would outrank a removal that a sibling has made since the backup.
   So DIR/in-place-of has a line for each restore that led to this node: the lost node's id, and the time in milliseconds. */
#ifndef NODE_INHERITED_GUESTS_H
#define NODE_INHERITED_GUESTS_H

#include "gossip/records/entry.h"

#define IN_PLACE_OF_FILE "in-place-of"

enum err inherited_guests_note(const char *dir, const uint8_t lost[static NODE_ID_BYTES], uint64_t now_ms) MUST_USE;
/* Changes the text of DIR/guests as if those guests had moved to the node `own` at its restore. So the node does not claim to know
   what they fetched after the backup. */
enum err inherited_guests_take(struct buf *guests, const char *dir, const uint8_t own[static NODE_ID_BYTES]) MUST_USE;

#endif
