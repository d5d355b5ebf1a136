/* holds: a legal hold is a court order to keep an object as evidence. Recalls, expiry and erasures are carried out as usual, so
   that nobody uses the object any more. A sealed copy with its author's proof stays until the hold is lifted. The author of a
   recalled object receives "kept" instead of "erased". PROTOCOL.md 5.6

   Meta keys:
     "secret/hold/NUMBER": the court order.
     "secret/evidence/NUMBER/CURSOR": a copy of the object.
     "secret/gone/NUMBER/CURSOR": when and why the object was removed from the pages.
     "kept/NODE/HOLDER/INDEX": the hold that keeps an item that was removed from a block's pages.
     "held/NODE/BLOCK": the holds that keep items of a recalled block.

   standing_holds.h and cases/case_holds.h find what an order covers. */
#ifndef NODE_HOLDS_H
#define NODE_HOLDS_H

#include "crypto/agency.h"
#include "gossip/codec/schema.h"
#include "node/engine/holdings/recall/withdrawals/tombstones.h"
#include "node/engine/base/runtime/multimap.h"
#include "node/engine/base/runtime/state.h"

#define HOLD_ORDER_BYTES_MAX 512
#define HOLDS_MAX            1000000
#define STANDING_ID_BYTES    8

struct engine;
struct recall;
struct recall_place;

struct hold {
    struct bytes id, order, by; /* the object's id; the court order, as worded by the user who set the hold; that user */
    uint64_t since_ms;
    /* The ids of the standing holds that cover the object (standing_holds.h). `derived`: nobody has put it on hold by itself. Each
       node works these out alone. */
    struct bytes under;
    bool derived;
};
SCHEMA_FOR(hold);

/* Finds the rows of holds by the marks of their ids. */
struct hold_index {
    struct multimap numbers;
};
MODULE_STATE(hold_index);
void hold_index_free(struct engine *engine);

/* The copy of one version of an object that an evidence hold keeps, with the proofs that belong to it. */
struct evidence_copy {
    uint8_t agency_id[AGENCY_ID_BYTES]; /* id of the agency that authored the object */
    /* the agency that passed the object on to this agency in a share; zeros: the object came directly from its author */
    uint8_t via[AGENCY_ID_BYTES];
    uint64_t received_ms;
    struct bytes proof;   /* proof of authorship (gossip/records/proof.h); empty: none is available */
    struct bytes problem; /* if `proof` is empty, the reason why */
    /* the encoded item of the object kept as evidence; set only if there is no proof of authorship (`proof` is empty) */
    struct bytes item;
    struct bytes permission; /* proof that the author permitted forwarding the object; may be empty */
};
SCHEMA_FOR(evidence_copy);
/* Appends a copy of the stored item at `cursor`, with its proof of authorship, to `out` (struct evidence_copy). */
enum err evidence_copy_make(struct engine *engine, uint64_t cursor, struct buf *out);

enum err holds_load(struct engine *engine);

/* Finds the legal hold on this object; false: there is none. The pointers in `out` are valid until a hold is set or lifted. */
bool hold_find(const struct engine *engine, struct bytes id, struct hold *out, uint64_t *number);
/* Two cases may have a record of one person, under one id. So a hold that was placed in a case stands under the name ID@CASE, and
   keeps only that case's record. The name is the bare id if there is no case, or no room for it. */
struct bytes hold_name(char room[static ITEM_ID_BYTES_MAX + 1], struct bytes id, struct bytes case_name);
struct bytes hold_object(struct bytes name, struct bytes *case_name); /* the two parts of such a name */
/* The next hold on this id, of any case or of none. *at begins as 0. */
bool hold_next(const struct engine *engine, struct bytes id, uint32_t *at, struct hold *out, uint64_t *number);
bool hold_keeps(const struct engine *engine, const struct item *item); /* by its id, or in the case that its marks name */
bool hold_ordered(const struct engine *engine, struct bytes id);       /* has somebody put this object on hold by itself? */
/* Sets a legal hold, which keeps every stored and future version of the object. ERR_EXISTS: it is already on hold. ERR_FULL,
   ERR_MEMORY. */
enum err hold_set(struct engine *engine, struct store_batch *batch, const struct hold *hold);
/* Notes that a standing hold covers the object. `cursor`: a version to copy now; 0: none. ERR_FULL, or why it cannot be read. */
enum err hold_cover(struct engine *engine, struct store_batch *batch, struct bytes id,
                    const uint8_t standing[static STANDING_ID_BYTES], uint64_t cursor);
/* Keeps the copy of an own record that leaves its case. `place` is unique to it, and no cursor. */
enum err hold_copy_put(struct engine *engine, struct store_batch *batch, uint64_t number, uint64_t place,
                       const struct evidence_copy *copy, enum tombstone_cause cause);
/* Takes the standing holds that have ended off all objects, and lifts the holds that rested on them alone. Commit as below. */
typedef bool hold_ended(const struct engine *engine, const uint8_t standing[static STANDING_ID_BYTES]);
enum err holds_uncover(struct engine *engine, struct store_batch *batch, hold_ended *ended, bool *changed);
/* Lifts legal holds and deletes the copies kept for them; authors of recalled objects then get an "erased" receipt. An object that
   was put on hold by itself, and that a standing hold covers too, stays under that. Commit the batch with withdraw_commit.
   ERR_NOT_FOUND: one of the objects is not on hold, and nothing has changed. */
enum err holds_lift(struct engine *engine, struct store_batch *batch, const struct bytes *ids, size_t count);

/* Called for each copy kept under a legal hold. `gone_ms`: when the object itself was removed from the store; 0: it is still
   there. */
typedef void hold_copy_visit(void *context, uint64_t cursor, const struct evidence_copy *copy, uint64_t gone_ms,
                             enum tombstone_cause cause);
enum err hold_copies(struct engine *engine, uint64_t number, hold_copy_visit *visit, void *context);

/* Copies those of the items selected in `marked` that are under a legal hold. withdraw.c calls it before it removes them. */
void holds_keep(struct engine *engine, struct store_batch *batch, const struct recall_place *place, const struct recall *marked,
                enum tombstone_cause cause);
/* Records which legal holds, if any, keep some of the recalled items (`marked`) of a block. */
void holds_recalled(struct engine *engine, struct store_batch *batch, const uint8_t node_id[static NODE_ID_BYTES], uint64_t block,
                    uint64_t holder, const struct recall *marked);
bool holds_have(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t block);

#endif
