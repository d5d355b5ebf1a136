/* gaps: a restored node gets the secrets of the epochs since its backup from their authors (heirs.h), but a retired author
   can send none. The other nodes of that agency send copies of its objects instead, and say whether those are all. Until one has
   said so, the restored node has an open matter. It repeats its claim to every node until that one has answered.
   PROTOCOL.md 5.16

   Meta key "gaps": a struct gaps_kept, at the restored node. */
#ifndef NODE_GAPS_H
#define NODE_GAPS_H

#include "gossip/statements/heir.h"
#include "node/engine/base/ownlog/statement.h"

#define GAPS_TYPE     "comity-epochs-retired"
#define GAP_ROW_BYTES (NODE_ID_BYTES + 1) /* a partner's node, and an enum gap */

#define GAP_TOLD_BYTES (GAP_ROW_BYTES + 8)

/* What a restored node lacks of one node's objects. The numbers are sent; of two answers the higher counts. */
enum gap { GAP_UNANSWERED = 0, GAP_UNKNOWN = 1, GAP_CERTAIN = 2, GAP_NONE = 3 };

struct gaps_told {
    /* For each retired node, or for the sender itself: its id, GAP_UNKNOWN or GAP_NONE, and its last block for the lost node that
       cannot be copied (0: none). The backup may have that block. */
    struct bytes rows;
};
SCHEMA_FOR(gaps_told);

struct gaps_kept {
    uint8_t node_id[NODE_ID_BYTES]; /* the restored node; a backup takes the record to its heir */
    uint64_t restored_ms;
    struct heir heir;
    struct bytes rows;
};
SCHEMA_FOR(gaps_kept);

struct gaps {
    uint64_t restored_ms; /* 0: this node was not restored */
    bool over; /* the blocks of that time have expired: no gap is reported, and only nodes that never answered are asked */
    struct heir heir;
    struct buf rows;
    struct buf silent;                  /* the ids that gaps_silent gave at the last look */
    uint64_t look_ms, ask_ms, pause_ms; /* monotonic times, and the pause before the next request */
    uint64_t patient_ms;                /* monotonic time until which a missing answer is no matter */
};
MODULE_STATE(gaps);

/* --- at the restored node --- */
enum err gaps_load(struct engine *engine);
void gaps_free(struct engine *engine);
void gaps_work(struct engine *engine);
void gaps_matters(struct engine *engine, const struct matter_visitor *visitor);
void gaps_begin(struct engine *engine, struct store_batch *batch, const struct heir *heir);
bool gaps_unsigned(const struct engine *engine); /* does the claim wait for the sibling's signature (heirs.h)? */
statement_handler gaps_take;
/* Has this node answered the claim? */
bool gaps_answered(const struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES]);
/* The worst that is known of an agency's retired nodes. */
enum gap gaps_with(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]);
/* A node of a partner that may have sent something since the backup, is not retired, and has not answered; null: there is none. */
const struct agency_node *gaps_silent(struct engine *engine, const struct agency *agency);

/* --- gaps_serve.c: at a partner --- */
/* Queues for the agency of `heir` what this agency's retired nodes have sealed to the lost node since `since_ms`. Then answers. */
void gaps_serve(struct engine *engine, struct store_batch *batch, const uint8_t heir[static NODE_ID_BYTES], uint64_t since_ms);
/* Call when a restored node is sent the secrets since `since_ms`. Queues what they do not give it: what went to its
   agency without the lost node, and what is in payloads that have expired by now. */
void gaps_copy(struct engine *engine, struct store_batch *batch, const uint8_t node_id[static NODE_ID_BYTES], uint64_t since_ms);

#endif
