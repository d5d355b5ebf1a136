/* recall_text: the texts of statements about recalls: the notice that is the first item of a replacement block, and the receipts of
   readers. Canonical MessagePack. PROTOCOL.md 5.6 */
#ifndef NODE_RECALL_TEXT_H
#define NODE_RECALL_TEXT_H

#include "gossip/records/entry.h"
#include "gossip/codec/schema.h"

#define RECALL_NOTICE_TYPE      "comity-recall"
#define RECALL_RECEIPT_TYPE     "comity-receipt"
#define RECALL_RECEIPT_ASK_TYPE "comity-receipt-ask"
#define RECALL_REASON_BYTES_MAX 1024

enum recall_cause { RECALL_BY_AUTHOR = 1, RECALL_BY_EXPIRY = 2, RECALL_BY_ERASURE = 3 };

struct recall_notice {
    uint64_t block;
    enum recall_cause cause;
    uint64_t time_ms;
    struct bytes reason;      /* UTF-8, at most RECALL_REASON_BYTES_MAX */
    struct schema_list items; /* indexes, strictly rising, below BLOCK_ITEMS_MAX */
    struct schema_list ids;   /* of the objects; omitted in a very large recall */
};
SCHEMA_FOR(recall_notice);
/* Builds a notice's item list from `marked`, which has a bit for each item, as in a RECALL's map. The list is appended to `out`,
   which holds it. */
struct schema_list recall_items_pack(struct buf *out, const uint8_t *marked);

/* The reason for an object's recall. Stored under the mark of the object's id and the block. */
struct recalled_object {
    uint64_t time_ms;
    enum recall_cause cause;
    struct bytes reason;
};
SCHEMA_FOR(recalled_object);

enum recall_state {
    RECALL_NOTED = 0,
    RECALL_WITHDRAWN = 1,
    RECALL_ERASED = 2,
    RECALL_KEPT = 3,   /* not shown, but held as evidence by a court order */
    RECALL_DOUBTED = 4 /* erased, but it was passed on to a node that is not waited for (recall/receipts/passed_on.h) */
};
enum recall_receipt_form { RECALL_RECEIPT = 1, RECALL_RECEIPT_PASSED_ON = 2 };
struct recall_receipt {
    enum recall_receipt_form form;
    uint8_t node_id[NODE_ID_BYTES]; /* the author's node */
    uint64_t block;
    uint64_t count; /* of items that the reader held */
    enum recall_state state;
    uint64_t time_ms;
    /* Only for PASSED_ON, where the reader received one object of the block from another agency: */
    uint8_t via[AGENCY_ID_BYTES];
    uint32_t index; /* of that object in the block; both fields come from the object's proof */
};
SCHEMA_FOR(recall_receipt);

struct recall_receipt_ask {
    uint8_t node_id[NODE_ID_BYTES]; /* the author's node */
    uint64_t block;
    uint8_t via[AGENCY_ID_BYTES]; /* as in the last receipt of a second-hand reader; otherwise zeros */
    uint32_t index;               /* likewise; otherwise 65535 */
};
SCHEMA_FOR(recall_receipt_ask);

#endif
