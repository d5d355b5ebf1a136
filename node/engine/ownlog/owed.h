/* owed: objects of this node that must still be sent separately to one agency. There are three reasons:
     - The agency was "away" when they were published: nothing could be sealed to it (no usable prekey, expired certificates, or
       frozen).
     - A file was published again for one more agency.
     - The agency is to get the objects that were published for everybody before it joined.

   owed.c records which objects are owed to which agency. owed_send.c seals them to the agency as soon as possible, under the policy
   in force at that time, in the order of publication. owed_recall.c handles the remaining items of recalled blocks. owed_ask.c
   answers clients, and reports the agencies that are away.

   Owed objects are recorded as cursors into this node's own pages. An object that is recalled or expires meanwhile is no longer
   there, and is not sent. The objects are sealed as a *copy*: an ordinary block with its own pages. Local readers see only the
   original.

   Meta key "secret/owed/AGENCY/NUMBER": a struct owed_row; AGENCY is 32 hex digits of the agency's id. A row is deleted when all
   its objects are sealed to the agency and on this node's disk. Two reserved ids name other sets of cursors: the objects published
   for everybody, and the copies. */
#ifndef NODE_OWED_H
#define NODE_OWED_H

#include "crypto/agency.h"
#include "node/engine/ownlog/publisher.h"
#include "node/base/spans.h"
#include "node/engine/runtime/state.h"

#define OWED_NAMED       1   /* flag: the publisher named the recipients instead of choosing "all" */
#define OWED_ANEW        2   /* flag: the block was encrypted for the agency before, but may never have been fetched */
#define OWED_RUNS_MAX    32  /* most ranges of store positions in a row that can still be extended */
#define OWED_FIGURES_MAX 256 /* most agencies that the metrics list by name */

extern const uint8_t OWED_EVERYBODY[AGENCY_ID_BYTES], OWED_COPIES[AGENCY_ID_BYTES];

struct engine;
struct client;
struct draft;
struct metrics;
struct frame;
struct store_batch;

/* A range of stored objects that an open publication must still send to one agency. Kept in memory, in publication->owing. */
struct owed_note {
    uint8_t agency_id[AGENCY_ID_BYTES];
    struct span run; /* the objects' range of store positions */
};

struct owed_list {
    uint8_t agency_id[AGENCY_ID_BYTES];
    struct spans spans;
    size_t rows;
    unsigned held; /* labels (bits of enum tlp) of the objects that the last sending left to wait for an ML-KEM key */
    bool added;    /* other objects were added since that sending began */
    /* Number of the agency's last stored row, which further ranges with the same flags extend; 0: none. */
    uint64_t number;
    unsigned flags;
    struct span runs[OWED_RUNS_MAX];
    size_t run_count;
};

/* Progress of sending one agency the stored objects that it still lacks (owed_send.c). */
struct owed_sending {
    bool active;
    uint8_t agency_id[AGENCY_ID_BYTES];
    uint64_t limit; /* rows numbered below this are closed to additions, and can be sent */
    bool open;      /* a row is being sent; `flags`, `number`, `row` and `runs` describe it */
    unsigned flags;
    uint64_t number;
    struct buf row; /* the row being sent, as read from the store */
    struct span *runs;
    size_t run_count, run;
    uint64_t at;                  /* the next store position to send, within runs[run] */
    uint64_t last;                /* the last entry of this node's log before the current batch of copies */
    uint64_t taken;               /* number of objects copied in the current batch */
    bool flushing;                /* the current batch of copies is being written to disk */
    struct buf page;              /* the page that is being read */
    bool *lacks;                  /* for each node in `all`: true if it lacks the objects and so gets this publication */
    uint64_t rows, sent, refused; /* rows completed; objects sent and refused */
    unsigned held;                /* labels of the objects that wait for an ML-KEM key */
    char refused_why[POLICY_REASON_BYTES];
    struct audience all; /* the agency's nodes that we can encrypt for; only those that lack the objects get them */
    struct publication publication;
};

struct owed {
    struct owed_list *lists; /* objects still to be sent, one list per agency; lists[0] instead records which items are copies */
    size_t count, capacity;
    uint64_t next;    /* number of the next row */
    uint64_t look_ms; /* monotonic time of the next check for agencies that we can encrypt for again */
    struct owed_sending sending;
};
MODULE_STATE(owed);

enum err owed_load(struct engine *engine) MUST_USE; /* call once the store is open */
void owed_free(struct engine *engine);

/* Records in `batch` that the objects in these ranges of store positions must still be sent to the agency. The id may also be
   OWED_EVERYBODY or OWED_COPIES. `word`: the agencies excluded from the objects' group; empty: nobody is excluded. */
void owed_add(struct engine *engine, struct store_batch *batch, const uint8_t agency_id[static AGENCY_ID_BYTES], unsigned flags,
              struct bytes word, const struct span *runs, size_t count);
bool owed_has(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES], uint64_t cursor);
bool owed_is_set(const struct owed_list *list); /* true for the lists OWED_EVERYBODY and OWED_COPIES, which belong to no agency */
/* Is the item at this store position a copy, made for an agency that lacked it? Local readers see only the original. */
bool owed_is_copy(const struct engine *engine, uint64_t cursor);
/* Returns the list of objects that must still be sent to this agency; null: there is none. */
const struct owed_list *owed_list_of(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]);
/* Writes the key prefix under which the store lists the objects still to be sent to this agency. */
void owed_prefix(char out[static STORE_META_KEY_BYTES_MAX + 1], const uint8_t agency_id[static AGENCY_ID_BYTES]);
/* Rewrites stored row `number` with only the ranges of objects (`runs`) that are still to be sent. With none left, deletes the
   row. */
void owed_left(struct engine *engine, struct store_batch *batch, uint64_t number, struct bytes row, const struct span *runs,
               size_t count);
/* The stored record of some objects that must still be sent to one agency. */
struct owed_row {
    unsigned flags;
    uint32_t word_bytes;
    uint8_t agency_id[AGENCY_ID_BYTES];
    struct bytes word;  /* agencies excluded from the objects' group (node/engine/ownlog/exclusion.h) */
    struct cursor runs; /* ranges of store positions: for each, the first position (8 bytes) and the one after the last (8) */
};
bool owed_row_read(struct owed_row *out, struct bytes row); /* Parses a stored row; false: it is not valid. */

/* Called when a block of this node is stored at the positions `from` to `until`. Records which agencies must get its objects
   later. */
void owed_block(struct engine *engine, struct store_batch *batch, const struct draft *draft, uint64_t from, uint64_t until);
/* Notes that the already stored item at `cursor` must be sent to an agency that lacks it. The note is only in memory until
   owed_keep. */
void owed_note(struct publication *publication, const uint8_t agency_id[static AGENCY_ID_BYTES], uint64_t cursor);
/* Stores the notes that owed_note collected. They become durable with the publication's records in the outbox (outbox_durable). */
enum err owed_keep(struct engine *engine, struct publication *publication) MUST_USE;

/* Called when this batch stores a RECALL entry of this node. Queues the block's remaining items for recipients that cannot be
   encrypted for now. */
void owed_recalled(struct engine *engine, struct store_batch *batch, const struct entry *entry);

/* --- owed_ask.c: client requests, status and metrics --- */
/* Writes "waiting_for" of the status document: the agencies that cannot be encrypted for now, and those for which objects are
   waiting. */
void owed_status(const struct engine *engine, struct buf *out);
void owed_figures(const struct engine *engine, struct metrics *out);

/* --- owed_send.c: sending agencies the objects that they lack --- */
void owed_pump(struct engine *engine);  /* continues sending objects to the agencies that lack them */
void owed_again(struct engine *engine); /* call when trust changes: rechecks which agencies we can encrypt for */

#endif
