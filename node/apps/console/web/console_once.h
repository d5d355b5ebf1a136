/* console_once: a form that is sent twice acts once. Say the node sends Anna's request to a partner, its reply is lost on the way
   to her browser, and she presses Send again. She then gets the reply of the first time.

   Each tab names itself in the header Comity-Tab. The reply to an act has a number in Comity-Act, and every request gives the
   highest that the tab has got in Comity-Seen. This process keeps a tab's last act until the tab has seen it, for an hour at most.
   So the same act, done again on purpose, is carried out again. */
#ifndef NODE_CONSOLE_ONCE_H
#define NODE_CONSOLE_ONCE_H

#include "node/apps/console/web/console.h"

/* Calls `answer`, unless this is the tab's last act once more. `acts`: the request changes something. */
void console_once(struct console_ask *ask, struct buf *out, console_answer *answer, bool acts);

#endif
