/* held_outbox: a restored node asks before it sends what its backup had queued. A1 queued an object, was backed up, and recalled
   the object while it still waited. No log has a trace of that, so only a person knows. What backup_outbox.h does not take out is
   therefore held, with the queued statements that disclose something. Later publications go past it.

   `comity restore` makes the file backups/held-outbox. The first start writes into it where the backup's two queues end, and the
   person's decision removes it. */
#ifndef NODE_HELD_OUTBOX_H
#define NODE_HELD_OUTBOX_H

#include "crypto/bytes.h"

struct engine;
struct matter_visitor;

enum err held_outbox_mark(const char *dir);
/* Call when both queues are loaded, before either is drained. */
void held_outbox_opened(struct engine *engine);
/* Call when the node is briefed, and its outbox settled. */
void held_outbox_begin(struct engine *engine);
void held_outbox_matters(struct engine *engine, const struct matter_visitor *visitor);

#endif
