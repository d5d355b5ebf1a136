/* marking_answers: the engine's part in the operator's decisions ("answers") about unrecognised markings
   (node/formats/markings/answers.h). It serves DIR/markings.yaml to processes that may not open files, and records the answers in
   the ledger. */
#ifndef NODE_MARKING_ANSWERS_H
#define NODE_MARKING_ANSWERS_H

struct engine;
struct client;
struct frame;

/* Called when an item was accepted. If the item waits in the outbox, its later ledger row will not show how the operator defined
   the item's unknown markings, so this function records those definitions in separate rows. */
void marking_answers_boxed(struct engine *engine, struct client *client);

#endif
