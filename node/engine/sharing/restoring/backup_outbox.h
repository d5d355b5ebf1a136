/* backup_outbox: takes out of a restored node's outbox what the lost node has sent or ended since the backup.

   Meta key "replay/NODE": the head, in the backup, of the log of each other node of this agency, including the lost one. This
   node's own row has the end of the backup's outbox, and the last time at which one of its items had left a list. */
#ifndef NODE_BACKUP_OUTBOX_H
#define NODE_BACKUP_OUTBOX_H

struct engine;

/* Call before any peer's message arrives. What an earlier start has noted is kept. */
void backup_outbox_note(struct engine *engine);
bool backup_outbox_noted(struct engine *engine); /* and not yet settled */
/* Has the backup's outbox an item that may never have gone out? No log tells whether it was taken back while it waited. */
bool backup_outbox_unsent(struct engine *engine);
/* Call when the node has caught up, before it publishes. */
void backup_outbox_settle(struct engine *engine);

#endif
