/* case_act: a console user's correction or removal of one record, while it waits for a second person. Whoever sees the record may
   be that person, and reads what would change. */
#ifndef NODE_CASE_ACT_H
#define NODE_CASE_ACT_H

#include "node/engine/cases/cases.h"
#include "node/engine/runtime/waiting_act.h"

/* Who may see the act. False: it is no such act, or its record is gone. */
bool case_act_secrecy(struct engine *engine, const struct waiting_act *act, struct secrecy *out);
/* Appends what the record says, and after an arrow what it would say. Nothing for any other act. */
void case_act_words(struct buf *out, const struct engine *engine, const struct waiting_act *act);

#endif
