/* freed: the restricted values that have gone only because the sender named a source of its own
   (node/engine/sharing/publish/stricter.h). The engine names them during whatever request sends them, in frames that belong to no
   answer (node/control/protocol.h). One act may take several requests over several links, but always one thread. So a door listens
   for as long as it acts, and then tells the user. */
#ifndef NODE_FREED_H
#define NODE_FREED_H

#include "crypto/bytes.h"

#define FREED_WORDS "your own source frees "

/* From now on, this thread appends to `lines` a line for each value, with its label and author. Null: it stops that. */
void freed_listen(struct buf *lines);
/* Takes such lines. Each is kept once. */
void freed_note(struct bytes lines);
/* The lines that this thread has so far. */
struct bytes freed_lines(void);
/* If there are any, adds them as the member "freed" to the JSON object that `object` ends with. */
void freed_add(struct buf *object);

#endif
