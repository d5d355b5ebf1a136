/* policy_difference: what a change of the policy file does, as text for the person who must confirm it. Pure. */
#ifndef NODE_POLICY_DIFFERENCE_H
#define NODE_POLICY_DIFFERENCE_H

#include "crypto/bytes.h"

/* Appends, joined into one line, the lines of `comity policy show` that the change from `before` to `after` adds and removes: "+
   min_sources: 1; - min_sources: 2". An empty `before` or `after` stands for the default policy. */
void policy_difference(struct buf *out, struct bytes before, struct bytes after);

#endif
