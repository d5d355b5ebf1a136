/* case_act: a console user's correction or removal of one record, while it waits for a second person. Whoever sees the record may
   be that person, and reads what would change. */
#ifndef NODE_CASE_ACT_H
#define NODE_CASE_ACT_H

#include "node/engine/operation/approval/approval.h"

approval_shows shows_retention, shows_overwriting, shows_amendment, shows_removal;
approval_seen seen_as_amended, seen_as_removed;

#endif
