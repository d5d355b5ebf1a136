/* marking_answers: the engine's part in the operator's decisions ("answers") about unrecognised markings
   (node/formats/markings/answers.h). It serves DIR/markings.yaml to processes that may not open files, and records the answers in
   the ledger. */
#ifndef NODE_MARKING_ANSWERS_H
#define NODE_MARKING_ANSWERS_H

struct engine;
struct client;
struct frame;

/* Called when an item was accepted. An item in the outbox gets its ledger row later, without the operator's decisions on its
   unknown markings, so this function records those in separate rows. */
void marking_answers_boxed(struct engine *engine, struct client *client);

#endif
