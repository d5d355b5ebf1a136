/* owed: own objects that an agency is still to get, it alone: because nothing could be sealed to it when they were published (it is "away": no
   usable prekey, certificates that ended, frozen), because a file was published again for one agency more, or because it is to have what was
   published for everybody before it came. owed.c keeps who is owed what; owed_send.c seals it to them as soon as that is possible, by the policy
   of that day, in the order in which it was published; owed_recall.c looks after what stays of recalled blocks; owed_ask.c answers clients, and
   tells of those who are away.

   What is owed are places in this node's own pages: what is recalled or over meanwhile stands there no more, and is not sent. A *copy* sealed so is
   a block like any other, with pages of its own, which no local reader is shown: the first one is.

   Meta: "secret/owed/AGENCY/NUMBER", the agency as 32 digits of its id: struct owed_row. A row goes when all of it is on the disk of this node, sealed
   to its agency. Two ids that no agency has stand for other sets of cursors: what was published for everybody, and copies. */
#ifndef NODE_OWED_H
#define NODE_OWED_H

#include "crypto/agency.h"
#include "node/engine/ownlog/publisher.h"
#include "node/base/spans.h"
#include "node/engine/runtime/state.h"

#define OWED_NAMED       1   /* its recipients were named, and not "all" */
#define OWED_ANEW        2   /* its block was sealed to the agency, which may never have fetched it */
#define OWED_RUNS_MAX    32  /* of a row that still grows */
#define OWED_FIGURES_MAX 256 /* agencies that figures name */

extern const uint8_t OWED_EVERYBODY[AGENCY_ID_BYTES], OWED_COPIES[AGENCY_ID_BYTES];

struct engine;
struct client;
struct draft;
struct metrics;
struct frame;
struct store_batch;

/* Of a publication, in memory (struct publication, owing). */
struct owed_note {
    uint8_t agency_id[AGENCY_ID_BYTES];
    struct span run; /* of cursors */
};

struct owed_list {
    uint8_t agency_id[AGENCY_ID_BYTES];
    struct spans spans;
    size_t rows;
    /* The last row, to which more of the same kind is added; number 0: none. */
    uint64_t number;
    unsigned flags;
    struct span runs[OWED_RUNS_MAX];
    size_t run_count;
};

/* Rows on their way to one agency (owed_send.c). */
struct owed_sending {
    bool active;
    uint8_t agency_id[AGENCY_ID_BYTES];
    uint64_t limit; /* rows before this number do not grow any more */
    bool open;      /* one of them: */
    unsigned flags;
    uint64_t number;
    struct buf row; /* as it was in the store */
    struct span *runs;
    size_t run_count, run;
    uint64_t at;                  /* the next cursor of that run */
    uint64_t last;                /* of the own log, before the first copy of this part */
    uint64_t taken;               /* copies in it */
    bool flushing;                /* they are on their way to the disk */
    struct buf page;              /* the one that is looked at */
    bool *lacks;                  /* which readers of `all` the publication goes to */
    uint64_t rows, sent, refused; /* done with; objects */
    char refused_why[POLICY_REASON_BYTES];
    struct audience all; /* every node that it can be sealed to; the publication's: those of them that lack the objects */
    struct publication publication;
};

struct owed {
    struct owed_list *lists; /* the first one is that of copies */
    size_t count, capacity;
    uint64_t next;    /* number of the next row */
    uint64_t look_ms; /* monotonic: when it is looked again who can be sealed to */
    struct owed_sending sending;
};
MODULE_STATE(owed);

enum err owed_load(struct engine *engine) MUST_USE; /* once the store is open */
void owed_free(struct engine *engine);

/* These runs of own cursors are owed to the agency (or belong to one of the two sets) as soon as the batch is on the disk. `word`: from whom of
   their group they are withheld; empty: from nobody. */
void owed_add(struct engine *engine, struct store_batch *batch, const uint8_t agency_id[static AGENCY_ID_BYTES], unsigned flags,
              struct bytes word, const struct span *runs, size_t count);
bool owed_has(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES], uint64_t cursor);
bool owed_is_set(const struct owed_list *list); /* it is none of an agency */
/* Does a copy stand there? The object that it was made of is shown instead. */
bool owed_is_copy(const struct engine *engine, uint64_t cursor);
/* What is owed to this agency; null: nothing. */
const struct owed_list *owed_list_of(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]);
/* Rows of this agency begin so in the store's meta. */
void owed_prefix(char out[static STORE_META_KEY_BYTES_MAX + 1], const uint8_t agency_id[static AGENCY_ID_BYTES]);
/* Of a row, only these runs are left to be sent; none: it is done. */
void owed_left(struct engine *engine, struct store_batch *batch, uint64_t number, struct bytes row, const struct span *runs,
               size_t count);
/* A row as it stands in the store. */
struct owed_row {
    unsigned flags;
    uint32_t word_bytes;
    uint8_t agency_id[AGENCY_ID_BYTES];
    struct bytes word;  /* node/engine/ownlog/exclusion.h */
    struct cursor runs; /* of each the first cursor 8, the one behind the last 8 */
};
bool owed_row_read(struct owed_row *out, struct bytes row); /* false: it is none */

/* An own block is being stored, with pages from one cursor to another. */
void owed_block(struct engine *engine, struct store_batch *batch, const struct draft *draft, uint64_t from, uint64_t until);
/* An item that stands here already goes to those alone who lack it (publication->lacks): noted until owed_keep. */
void owed_note(struct publication *publication, const uint8_t agency_id[static AGENCY_ID_BYTES], uint64_t cursor);
/* What was noted becomes rows; it is as durable as the publication's records in the outbox (outbox_durable). */
enum err owed_keep(struct engine *engine, struct publication *publication) MUST_USE;

/* owed_recall.c: an own RECALL entry is being stored with this batch */
void owed_recalled(struct engine *engine, struct store_batch *batch, const struct entry *entry);

/* --- owed_ask.c --- */
/* "waiting_for": of the status document: who is away, and for whom objects wait. */
void owed_status(const struct engine *engine, struct buf *out);
void owed_figures(const struct engine *engine, struct metrics *out);

/* --- owed_send.c --- */
void owed_pump(struct engine *engine);  /* goes on sending */
void owed_again(struct engine *engine); /* trust changed: who can be sealed to is found anew */

#endif
