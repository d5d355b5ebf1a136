/* raising: a stricter label without a later version. Say a user sent a file to all as TLP:GREEN, and sends the same file again as
   TLP:RED for the police. The ministry would keep TLP:GREEN. Either the first label was a mistake, or each audience is meant to
   have its own, and only the user knows which. So the input is refused until the user says what becomes of the earlier readers.

   Nobody is asked if all earlier readers get the new label, if the recipients are all new, or if the input only overlaps with the
   earlier one. Nor is a program asked. An edition replaces the last, so its stricter label always ends the weaker one.

   A later version needs none of this: recall/ends/narrow.h. */
#ifndef NODE_RAISING_H
#define NODE_RAISING_H

#include "node/engine/sharing/publish/items.h"

/* Call before each item, with the frame's items from that one on. If the input is refused, sets the verdict and returns ERR_DENIED.
   ERR_BUSY: an earlier publication has to be stored first. */
enum err raising_judge(struct engine *engine, struct client *client, struct cursor items, struct item_verdict *verdict);
/* Call with the verdict on each item. Notes those whose weaker forms have to end. */
void raising_note(struct engine *engine, struct client *client, const struct item *item, unsigned flags,
                  const struct item_verdict *verdict);
/* Ends them, once the stricter ones are durable. ERR_BUSY: call again. */
enum err raising_finish(struct engine *engine, struct client *client);

#endif
