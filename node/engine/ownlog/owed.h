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

#define OWED_NAMED       1   /* the recipients were named, not "all" */
#define OWED_ANEW        2   /* the block was sealed to the agency, which may never have fetched it */
#define OWED_RUNS_MAX    32  /* runs in a row that can still grow */
#define OWED_FIGURES_MAX 256 /* agencies named in the metrics */

extern const uint8_t OWED_EVERYBODY[AGENCY_ID_BYTES], OWED_COPIES[AGENCY_ID_BYTES];

struct engine;
struct client;
struct draft;
struct metrics;
struct frame;
struct store_batch;

/* Owed objects of an open publication, in memory (`owing` in struct publication). */
struct owed_note {
    uint8_t agency_id[AGENCY_ID_BYTES];
    struct span run; /* a range of cursors */
};

struct owed_list {
    uint8_t agency_id[AGENCY_ID_BYTES];
    struct spans spans;
    size_t rows;
    /* The last row, to which runs with the same flags are added; number 0: none. */
    uint64_t number;
    unsigned flags;
    struct span runs[OWED_RUNS_MAX];
    size_t run_count;
};

/* The rows that are being sent to one agency (owed_send.c). */
struct owed_sending {
    bool active;
    uint8_t agency_id[AGENCY_ID_BYTES];
    uint64_t limit; /* rows before this number do not grow any more */
    bool open;      /* a row is being sent; the next fields describe it */
    unsigned flags;
    uint64_t number;
    struct buf row; /* as it was in the store */
    struct span *runs;
    size_t run_count, run;
    uint64_t at;                  /* the next cursor of that run */
    uint64_t last;                /* the last entry of this node's log before the first copy of this part */
    uint64_t taken;               /* copies in this part */
    bool flushing;                /* the copies are being written to disk */
    struct buf page;              /* the page that is being read */
    bool *lacks;                  /* which readers of `all` the publication goes to */
    uint64_t rows, sent, refused; /* rows completed; objects sent and refused */
    char refused_why[POLICY_REASON_BYTES];
    struct audience all; /* every node that can be sealed to; the publication's audience has those that lack the objects */
    struct publication publication;
};

struct owed {
    struct owed_list *lists; /* the first list is the set of copies */
    size_t count, capacity;
    uint64_t next;    /* number of the next row */
    uint64_t look_ms; /* monotonic time of the next check of which agencies can be sealed to */
    struct owed_sending sending;
};
MODULE_STATE(owed);

enum err owed_load(struct engine *engine) MUST_USE; /* once the store is open */
void owed_free(struct engine *engine);

/* Records that these runs of this node's cursors are owed to the agency (or belong to one of the two sets), as soon as the batch is
   on disk. `word`: the exclusion list for their group; empty: nobody is excluded. */
void owed_add(struct engine *engine, struct store_batch *batch, const uint8_t agency_id[static AGENCY_ID_BYTES], unsigned flags,
              struct bytes word, const struct span *runs, size_t count);
bool owed_has(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES], uint64_t cursor);
bool owed_is_set(const struct owed_list *list); /* true for the two sets, which belong to no agency */
/* Is the item at this cursor a copy? Then its original is shown instead. */
bool owed_is_copy(const struct engine *engine, uint64_t cursor);
/* Returns the list of objects owed to this agency; null: there is none. */
const struct owed_list *owed_list_of(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]);
/* Writes the prefix of the meta keys of this agency's rows. */
void owed_prefix(char out[static STORE_META_KEY_BYTES_MAX + 1], const uint8_t agency_id[static AGENCY_ID_BYTES]);
/* Reduces a row to the runs that are still to be sent. With no runs left, deletes the row. */
void owed_left(struct engine *engine, struct store_batch *batch, uint64_t number, struct bytes row, const struct span *runs,
               size_t count);
/* A row as it is stored. */
struct owed_row {
    unsigned flags;
    uint32_t word_bytes;
    uint8_t agency_id[AGENCY_ID_BYTES];
    struct bytes word;  /* node/engine/ownlog/exclusion.h */
    struct cursor runs; /* for each run: its first cursor (8 bytes), and the cursor after its last (8) */
};
bool owed_row_read(struct owed_row *out, struct bytes row); /* false: not a valid row */

/* Called when a block of this node is stored, with pages for the cursors from `from` to `until`. */
void owed_block(struct engine *engine, struct store_batch *batch, const struct draft *draft, uint64_t from, uint64_t until);
/* Notes that an already stored item is owed to an agency that lacks it (publication->lacks). The note is in memory until
   owed_keep. */
void owed_note(struct publication *publication, const uint8_t agency_id[static AGENCY_ID_BYTES], uint64_t cursor);
/* Turns the notes into rows. They are as durable as the publication's records in the outbox (outbox_durable). */
enum err owed_keep(struct engine *engine, struct publication *publication) MUST_USE;

/* owed_recall.c: called when a RECALL entry of this node is stored with this batch. */
void owed_recalled(struct engine *engine, struct store_batch *batch, const struct entry *entry);

/* --- owed_ask.c --- */
/* Writes "waiting_for" of the status document: the agencies that are away, and those for which objects are waiting. */
void owed_status(const struct engine *engine, struct buf *out);
void owed_figures(const struct engine *engine, struct metrics *out);

/* --- owed_send.c --- */
void owed_pump(struct engine *engine);  /* continues sending */
void owed_again(struct engine *engine); /* trust changed: checks again which agencies can be sealed to */

#endif
