/* owed: the queue of this agency's objects that another agency may still lack. delivery/delivery.h explains how it is filled and
   worked off. It stands apart from that folder because publishing, recalls and queries below it ask who waits for an object.

   Objects are recorded as cursors into this node's own pages. One that is recalled or expires meanwhile is no longer there.

   Meta key "secret/owed/AGENCY/NUMBER": a struct owed_row; AGENCY is 32 hex digits of the agency's id. A row is deleted when all
   its objects are sealed to the agency and on this node's disk. Other ids name *sets* of cursors, whose rows stay: the objects
   published for everybody, the copies, and under a group's id its history. */
#ifndef NODE_OWED_H
#define NODE_OWED_H

#include "crypto/agency.h"
#include "node/base/spans.h"
#include "node/engine/base/owed/owed_terms.h"
#include "node/engine/base/runtime/state.h"
#include "node/store/store.h"

/* a stored row of objects to send is extended with further ranges of store positions only until it has this many */
#define OWED_RUNS_MAX    32
#define OWED_FIGURES_MAX 256 /* most agencies with objects waiting to be sent that the metrics list by name */

extern const uint8_t OWED_EVERYBODY[AGENCY_ID_BYTES], OWED_COPIES[AGENCY_ID_BYTES];

struct engine;
struct publication;
struct store_batch;

/* A range of stored objects that an open publication must still send to one agency. Kept in memory, in publication->owing. */
struct owed_note {
    uint8_t agency_id[AGENCY_ID_BYTES];
    struct span run; /* the range of cursors of the objects that must still be sent to the agency */
};

struct owed_list {
    uint8_t agency_id[AGENCY_ID_BYTES];
    struct spans spans;
    size_t rows;
    bool set;
    bool history, other; /* it has rows with a group's history, and others */
    /* labels (bits of enum tlp) of the objects that the last attempt could not send to the agency, because they wait for its ML-KEM
       key */
    unsigned await_kem;
    bool added; /* more objects were queued for the agency since the last attempt to send began */
    /* Number of the newest stored row of objects that the agency must still get; further ranges of objects with the same flags are
       added to that row. 0: none. */
    uint64_t number;
    unsigned flags;
    struct span runs[OWED_RUNS_MAX];
    size_t run_count;
};

struct owed {
    /* the objects still to be sent, one list per agency. lists[0] is special: it holds the store positions of the duplicates that
       arose from sealing objects again for an agency that lacked them */
    struct owed_list *lists;
    size_t count, capacity;
    uint64_t next;    /* number to give to the next stored row of objects that an agency must still get */
    uint64_t look_ms; /* monotonic time of the next check whether agencies that wait for objects can be encrypted for again */
};
MODULE_STATE(owed);

/* loads the lists of objects that agencies must still get; call once the store is open */
enum err owed_load(struct engine *engine);
void owed_free(struct engine *engine);

/* The one way into the queue: records in `batch` that the agency may lack the objects in these ranges of cursors. */
void owed_add(struct engine *engine, struct store_batch *batch, const uint8_t agency_id[static AGENCY_ID_BYTES],
              struct owed_terms terms, const struct span *runs, size_t count);
/* Adds objects to a set: OWED_EVERYBODY, OWED_COPIES, or a group's history under its id. */
void owed_file(struct engine *engine, struct store_batch *batch, const uint8_t set[static AGENCY_ID_BYTES], struct bytes withheld,
               const struct span *runs, size_t count);
bool owed_has(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES], uint64_t cursor);
/* True if this is not an agency's list of objects still to be sent, but a set of store positions. */
bool owed_is_set(const struct owed_list *list);
bool owed_row_is_set(struct bytes row); /* the same of a stored row */
/* Is the item at this store position a copy, made for an agency that lacked it? Local readers see only the original. */
bool owed_is_copy(const struct engine *engine, uint64_t cursor);
/* Returns the list of objects that must still be sent to this agency; null: there is none. */
const struct owed_list *owed_list_of(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]);
/* Updates the stored row `number`, which lists objects that an agency must still get, so that it holds only the ranges of store
   positions in `runs`. With none left, deletes the row. */
void owed_left(struct engine *engine, struct store_batch *batch, uint64_t number, struct bytes row, const struct span *runs,
               size_t count);
/* The stored record of some objects that must still be sent to one agency. */
struct owed_row {
    unsigned flags;      /* the stored form of `terms` */
    uint32_t word_bytes; /* of terms.withheld */
    uint8_t agency_id[AGENCY_ID_BYTES];
    struct owed_terms terms;
    struct cursor runs; /* ranges of store positions: for each, the first position (8 bytes) and the one after the last (8) */
};
/* Parses a stored record of objects that must still be sent to an agency; false: it is not valid. */
bool owed_row_read(struct owed_row *out, struct bytes row);

/* Notes that the already stored item at `cursor` must be sent to an agency that lacks it. The note is only in memory until
   owed_keep stores it. */
void owed_note(struct buf *notes, const uint8_t agency_id[static AGENCY_ID_BYTES], uint64_t cursor);
/* Stores the ranges of objects that owed_note has collected for agencies that lack them. They reach the disk together with the
   publication's records in the outbox (outbox_durable). */
enum err owed_keep(struct engine *engine, struct publication *publication);

#endif
