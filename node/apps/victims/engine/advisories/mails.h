/* mails: who is due a mail. About its hosts, a constituent gets at most one a day: when one is new or back, and weekly while one is
   open. An alert (bulletins.h) is mailed once, at once.

   The hook asks for mails, and says of each whether the relay has taken it. Until then it stays due for that contact, so a crash or
   a refusal repeats it in the hook's next run: twice is better than never. */
#ifndef NODE_CONSTITUENT_MAILS_H
#define NODE_CONSTITUENT_MAILS_H

#include "node/control/matter.h"

struct engine;

void constituent_mails_matters(struct engine *engine, const struct matter_visitor *visitor);

#endif
