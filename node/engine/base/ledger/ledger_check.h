/* ledger_check: verifies the disclosure ledger and locates any damage. Pure: the caller passes in blocks, signed ends and rows, in
   this order. Every fault names its row and the check that found it. */
#ifndef NODE_LEDGER_CHECK_H
#define NODE_LEDGER_CHECK_H

#include "node/control/requests_ledger.h"
#include "node/store/store.h"

#define LEDGER_FAULTS_MAX 100 /* faults listed; all are counted */

struct ledger_fault {
    uint64_t number;   /* of the row */
    const char *check; /* "row", "chain", "commitment", "details", "signature", "entry", "end", "witness" */
    char text[160];
};

/* A BLOCK entry of this node's log. */
struct ledger_block {
    uint64_t seq;
    uint8_t root[HASH_BYTES];
    bool told; /* a row records the block */
};

struct ledger_check {
    const struct agency *agency;
    struct ledger_block *blocks;
    size_t block_count, block_capacity;
    uint8_t node_id[NODE_ID_BYTES]; /* of the blocks */
    struct disclosure_head *heads;
    size_t head_count, head_capacity, head_at;
    uint64_t *erased, *named; /* rows without details, and those that a row of kind erase names */
    size_t erased_count, erased_capacity, named_count, named_capacity;
    uint64_t first, last; /* rows seen */
    uint64_t rows;
    uint64_t exempt_seq; /* own entries up to it are older than the ledger */
    bool linked;         /* `hash` is that of the row before */
    uint8_t hash[HASH_BYTES];
    struct ledger_fault faults[LEDGER_FAULTS_MAX];
    uint64_t fault_count;
    bool memory_failed;
};

/* `agency` is borrowed. Only its nodes are valid signers. */
void ledger_check_init(struct ledger_check *check, const struct agency *agency);
void ledger_check_free(struct ledger_check *check);

void ledger_check_block(struct ledger_check *check, uint64_t seq, const uint8_t node_id[static NODE_ID_BYTES],
                        const uint8_t root[static HASH_BYTES]);
void ledger_check_head(struct ledger_check *check, const struct disclosure_head *head);
/* Checks a CHECKPOINT of this node's log; call after the heads. Partners hold the entry, so rolling back the store cannot remove
   it. */
void ledger_check_witness(struct ledger_check *check, uint64_t seq, const uint8_t said[static HASH_BYTES]);
void ledger_check_row(struct ledger_check *check, uint64_t number, const struct disclosure_record *record);
/* Call after the last row. ERR_MEMORY: the verdict is not valid. */
enum err ledger_check_end(struct ledger_check *check) MUST_USE;

/* The hash by which a CHECKPOINT commits to a signed end. Without the row's hash it reveals nothing, not even the number of rows.
   PROTOCOL.md 4.6 */
void ledger_witness_of(uint8_t out[static HASH_BYTES], const struct disclosure_head *head);
/* Reads the hash from an own entry, if the entry belongs to this part: the root of a BLOCK, or the witness hash of a CHECKPOINT. */
bool ledger_entry_read(uint8_t out[static HASH_BYTES], const struct entry *entry, enum ledger_part part);
#define LEDGER_CHECKPOINT_BYTES 36 /* version 1, zeros 3, hash 32 */

/* Appends the verdict as a document: {blocks, erased, fault_count, faults: [{check, row, text}...], rows, signatures, signed_to, whole}. */
void ledger_check_document(struct buf *out, const struct ledger_check *check);

/* The last row that a valid signature covers; 0: none. */
uint64_t ledger_check_signed(const struct ledger_check *check);

#endif
