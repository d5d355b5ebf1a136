/* custody: the carrier's side of keeping. A asks C to keep a payload, and gives it a ticket. C stores the ticket, fetches the
   payload, which it cannot read, and gives it to whoever shows the ticket. It deletes both when A says so, no longer names C, or is
   no longer served. A recall and the expiry take the payload as they take any other. PROTOCOL.md 7.6

   ROW_CUSTODY has a block's ticket and expiry (16 and 8 bytes), ROW_CUSTODY_TICKET a ticket's node id and number (16 and 8). */
#ifndef NODE_CUSTODY_H
#define NODE_CUSTODY_H

#include "gossip/records/wire.h"
#include "node/engine/base/runtime/state.h"
#include "node/store/row_key.h"

struct follow_up;

struct custody {
    uint64_t due_ms; /* monotonic: of the next search for what is to be deleted */
    bool searching;
    struct row_key next; /* where that search goes on */
};
MODULE_STATE(custody);

void custody_asked(struct engine *engine, const struct follow_up *ask); /* ACTION_KEEP */
/* The block of a ticket. False: it names none. */
bool custody_find(struct engine *engine, const uint8_t ticket[static WIRE_TICKET_BYTES], uint8_t node_id[static NODE_ID_BYTES],
                  uint64_t *seq);
void custody_work(struct engine *engine);
uint64_t custody_bytes(struct engine *engine); /* of the payloads that are here only to be kept */

#endif
