/* receipts: what the readers of a recalled block of this agency have answered. Each receipt is a fact of the agency's memory,
   whichever node got it. gossip/AGENCY.md 6.2 */
#ifndef NODE_RECEIPTS_H
#define NODE_RECEIPTS_H

#include "node/engine/base/ownlog/statement.h"
#include "node/engine/holdings/recall/receipts/recalled.h"

#define RECEIPT_DIRECT UINT16_MAX /* as an index: the reader had the block itself */

struct recall_row;

struct receipt {
    uint8_t node_id[NODE_ID_BYTES]; /* the reader */
    uint32_t round;                 /* of the recall that it answers (struct own_recall) */
    enum recall_state state;
    uint64_t count, withdrawn_ms, erased_ms;
    /* If the reader got one object second-hand: its index in the block, and the agency that passed it on. */
    uint16_t index;
    uint8_t via[AGENCY_ID_BYTES];
};

/* --- recall_receipt.c: sending and keeping them --- */
/* Sends it to one node of the agency, or to all if `node_id` is null, in a state that they understand. A spare one never falls
   back to the log. */
void recall_receipt_send(struct engine *engine, struct store_batch *batch, const struct recall_receipt *receipt,
                         const uint8_t *agency_id, const uint8_t *node_id, bool spare);
/* Tells the block's author that this node has come to this state. */
void recall_receipt_say(struct engine *engine, struct store_batch *batch, const uint8_t node_id[static NODE_ID_BYTES],
                        const struct recall_row *row, enum recall_state state);
/* Repeats for a restored node the receipts that the lost one was sent since `since_ms`. */
void recall_receipts_again(struct engine *engine, struct store_batch *batch, const uint8_t lost[static NODE_ID_BYTES],
                           const uint8_t heir[static NODE_ID_BYTES], uint64_t since_ms);
/* The state that the author is told. */
enum recall_state recall_receipt_state(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES],
                                       const struct recall_row *row);
/* Asks a node for its receipt: it may have sent one in vain, or not know that it counts as a reader. False: it cannot be asked. */
bool recall_receipt_ask(struct engine *engine, struct own_block block, const struct receipt *last);
statement_handler recall_receipt_take, recall_receipt_asked;
/* Merges a receipt with the earlier ones of its reader, in whatever order they come. */
enum err receipt_keep(struct engine *engine, struct store_batch *batch, struct own_block block, const struct receipt *receipt);
typedef void receipt_visit(void *context, const struct receipt *receipt);
enum err receipts_each(const struct engine *engine, struct own_block block, receipt_visit *visit, void *context);
memory_handler receipt_learned;

/* --- recall_readers.c: how far each reader has come --- */
/* From the worst to the best. */
enum recall_outlook {
    OUTLOOK_AWAITED,
    OUTLOOK_DOUBTED, /* a running node may have it, and cannot be waited for */
    OUTLOOK_REVOKED,
    OUTLOOK_KEPT,
    OUTLOOK_ERASED
};

struct recall_reader {
    struct receipt receipt;
    const char *state;
    const char *agency; /* null: it is not pinned */
    bool maker;         /* this node made the recall */
    bool concealed;     /* it may be a fellow member of a hidden group: `agency` is a placeholder, and its node is not named */
    enum recall_outlook outlook;
    bool unknown; /* no reader: stands for those that only this node knows */
};
/* It has not confirmed the recall and cannot be waited for, so the recall is not complete. */
static inline bool recall_reader_silent(const struct recall_reader *reader) {
    return reader->outlook == OUTLOOK_DOUBTED || reader->outlook == OUTLOOK_REVOKED;
}
typedef void recall_reader_visit(void *context, const struct recall_reader *reader);
/* Visits the recall's maker, the block's readers, the nodes that may be copies of one, and those that got an object of it from a
   reader. The last are known only from their receipts. ERR_NOT_FOUND: no recall of the block is known. */
enum err recall_readers(struct engine *engine, struct own_block block, recall_reader_visit *visit, void *context);
/* Was the recall noted, but its entry never stored? That is so after a crash, or if its branch of the log was dropped. No reader
   will answer it. The objects that are still stored are recalled anew. */
bool recall_is_void(struct engine *engine, struct own_block block);

#endif
