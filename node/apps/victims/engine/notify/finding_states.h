/* finding_states: what the recipients have said of a notification's rows. Say a user at B1 marks a row as handled, and one at B2
   opens it again. Each answer goes to the author and to B's other nodes. Every node stores the answers as they are, in the order of
   their times, and reads them together. So all nodes agree in the end, in whichever order the answers and the parts have come. */
#ifndef NODE_FINDING_STATES_H
#define NODE_FINDING_STATES_H

#include "gossip/statements/findings_answer.h"
#include "node/apps/victims/engine/notify/notifications.h"
#include "node/formats/affected/host_state.h"

/* All answers to one notification. Zero-initialise. */
struct finding_states {
    struct hashtable parts, receipts;
    struct buf marks; /* struct row_mark */
    uint64_t own_ms;  /* of this agency's last answer */
};
enum err finding_states_load(struct finding_states *out, struct engine *engine, uint64_t key);
void finding_states_free(struct finding_states *states);
/* The marks of the first *count rows of the part with this mark. */
const struct row_mark *finding_states_of(const struct finding_states *states, uint64_t mark, size_t *count);
uint64_t finding_states_received(const struct finding_states *states, const struct engine *engine, const uint8_t *agency_id);

/* What this agency says of one row. Time 0: now. */
struct row_answer {
    uint64_t cursor;
    size_t row;
    struct row_mark mark;
};
/* Queues these answers (struct row_answer) for their senders, in few statements, and stores them. Views end. */
enum err finding_answers_say(struct engine *engine, struct store_batch *batch, const struct buf *answers);
/* Tells the author how many rows have arrived. */
void finding_states_receipt(struct engine *engine, const struct notification *notification);

void finding_states_take(struct engine *engine, struct store_batch *batch, const uint8_t *speaker, const struct item *item);
statement_handler finding_states_hear;

#endif
