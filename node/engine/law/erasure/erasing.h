/* erasing: the state of one erasure, for erase.c and erase_record.c. */
#ifndef NODE_ERASING_H
#define NODE_ERASING_H

#include "node/engine/holdings/own_records/case_subject.h"
#include "node/control/requests_ledger.h"
#include "node/engine/law/erasure/erase.h"
#include "node/engine/holdings/recall/ends/belongings.h"

struct erasing {
    struct engine *engine;
    struct client *client;
    struct store_batch *batch, *rows_batch; /* null while an erasure is only tried */
    struct observable candidates[ERASED_VALUES_MAX];
    size_t candidate_count;
    struct buf found; /* the cursors of the items that contain the value */
    struct buf ended; /* struct ended */
    struct buf rests; /* of the own findings that go (finding_rest.h) */
    struct ask_erase asked;
    struct buf ids;                         /* of objects that mention the value, each preceded by its size */
    struct buf own_marks;                   /* the store_id_mark of each of this node's own items */
    struct buf blocks;                      /* their blocks */
    uint64_t own, others, waited, statuses; /* statuses: rows of status documents */
    uint64_t records;                       /* own records, and entries of other stores */
    struct belongings belongings;
    struct buf replies;   /* with `takes`: the ids of the replies to the requests that go, as MessagePack strings */
    erasure_takes *takes; /* null: all that is found */
    void *context;
    enum err err;
};

/* Writes the erasure's row into the ledger, and takes the salt from the rows that have the value. */
void erasing_record(struct erasing *erasing);

#endif
