/* typed_label: the TLP marking that an author has put on a title or text: at the start of a line, or in brackets. Elsewhere in a
   sentence it is a subject, as in "it should have been TLP:RED". All that is published passes through it. Pure. */
#ifndef NODE_TYPED_LABEL_H
#define NODE_TYPED_LABEL_H

#include "gossip/records/item.h"

/* The strictest one, or TLP_NONE. `text` may be JSON. A text or string that is a marking alone is a field of its own, and does
   not count. Nor does a legend of all colours. */
enum tlp typed_label(struct bytes text);

#endif
