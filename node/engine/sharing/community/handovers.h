/* handovers: the proofs of a group's changes of admins, from its founding on (gossip/statements/handover.h). A and B sign a roster
   with other admins. Each member's node notes where it has stored their two statements, and makes the hand-over of them once that
   roster is in force. Admins send the hand-overs to members that came later, and put them into the group's file. PROTOCOL.md 5.7 */
#ifndef NODE_HANDOVERS_H
#define NODE_HANDOVERS_H

#include "gossip/statements/handover.h"
#include "node/engine/base/policy/groups.h"
#include "node/engine/base/runtime/records.h"

/* A hand-over, or a signature that may become a part of one. */
struct handover_row {
    uint8_t group_id[HASH_BYTES];
    uint64_t version;
    uint8_t hash[HASH_BYTES];        /* of the roster */
    uint8_t signer[AGENCY_ID_BYTES]; /* of a signature */
    uint64_t cursor;                 /* where its statement is stored */
    struct bytes handover;           /* empty in a signature */
};
SCHEMA_FOR(handover_row);

struct handovers {
    struct records rows;
    uint64_t looked_at; /* 1 + follows_changes at the last look; 0: a signature has come since */
};
MODULE_STATE(handovers);

enum err handovers_load(struct engine *engine);
void handovers_free(struct engine *engine);
void handovers_arrived(struct engine *engine, struct store_batch *batch, const struct arrived *object);
void handovers_work(struct engine *engine);
statement_handler handover_hear;

/* Sets `out` to the roster of the group's last hand-over, or to its first one. */
enum err handovers_last(const struct engine *engine, const struct group_known *known, struct roster *out);
/* Appends each hand-over as a bin, the oldest first, and returns their number. */
uint32_t handovers_write(const struct engine *engine, const struct group_known *known, struct buf *out);
/* Verifies and keeps the hand-over that follows the last one. An earlier one changes nothing. The errors of handover_verify. */
enum err handovers_take(struct engine *engine, struct store_batch *batch, struct group_known *known, struct bytes encoded);
/* At an admin: sends them to the members that may lack them. */
void handovers_tell(struct engine *engine, const struct group_known *known);

#endif
